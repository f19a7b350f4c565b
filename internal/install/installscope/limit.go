package installscope

// The plugin and the controller share these names in an installation that is limited to namespaces.
const (
	// Binding is the name of the controller's RoleBinding in each listed namespace, and of the ClusterRole that the RoleBinding refers to.
	Binding = "etcdmember-controller-namespaced"
	// Finalizer keeps that RoleBinding while a task in its namespace is unfinished.
	Finalizer = "etcdmember.github.io/unfinished-tasks"
	// Annotation, on that ClusterRole, lists the namespaces with commas between them.
	Annotation = "etcdmember.github.io/namespaces"
	// Flag is the prefix of the controller's argument that lists the namespaces.
	Flag = "--namespaces="
	// All stands for all namespaces in the flag of 'install' and in the chart's value. It removes the limit.
	All = "*"
)
