// Package podspec is the only reader of etcd's settings. The package determines the flags that etcd gets in a pod, without running
// anything. The sources are the container's command and variables, start scripts, and configuration files. Scripts and files are read only
// if they are in the command or in a ConfigMap.
//
// The precedence is the same as in etcd. A configuration file replaces everything else, the last of several flags wins, and a variable
// applies if its flag is missing. Relative directories are below the working directory, and the default data directory is NAME.etcd.
//
// A value that depends on the image, a Secret or the pod's address is unknown, and is never guessed.
package podspec
