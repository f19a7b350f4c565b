package advice

// OperatorTopic is the name under which 'explain' prints the page about operators that use no StatefulSet.
const OperatorTopic = "etcd-operator"

// ExplainOperator returns the command that prints the manual steps for the clusters of those operators.
func ExplainOperator() Command { return Plugin("explain", OperatorTopic) }
