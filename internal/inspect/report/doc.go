// Package report defines the format of the archives that 'kubectl etcdmember report' writes. This covers the facts that '-f' reads back,
// and the redaction that precedes any write. Package collect produces the files.
//
// Free text is filtered word by word against an allow-list, which consists of words.txt, numbers, times, addresses and the names of the
// objects in the report. Every other word is replaced, so a secret is removed even if nothing identifies it as a secret.
package report
