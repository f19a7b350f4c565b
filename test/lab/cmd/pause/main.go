// Command pause keeps a pod's namespaces open. It runs as PID 1 in every lab pod, reaps orphans, and waits for a termination signal. The
// lab pulls no images, and so cannot use registry.k8s.io/pause.
//
// With a port as its argument, the program also accepts and closes every TCP connection, like the proxy of a service mesh.
package main

import (
	"errors"
	"os"
	"os/signal"
	"strconv"
	"syscall"
)

func main() {
	if len(os.Args) > 1 {
		go func() { panic(acceptAll(os.Args[1])) }()
	}
	signals := make(chan os.Signal, 8)
	signal.Notify(signals, syscall.SIGINT, syscall.SIGTERM, syscall.SIGCHLD)
	for s := range signals {
		if s != syscall.SIGCHLD {
			return
		}
		for {
			if pid, err := syscall.Wait4(-1, nil, syscall.WNOHANG, nil); pid <= 0 || err != nil {
				break
			}
		}
	}
}

// acceptAll uses system calls, because package net would make this program larger in every pod.
func acceptAll(port string) error {
	number, err := strconv.Atoi(port)
	if err != nil {
		return err
	}
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	if err := errors.Join(syscall.Bind(socket, &syscall.SockaddrInet4{Port: number}), syscall.Listen(socket, syscall.SOMAXCONN)); err != nil {
		return err
	}
	for {
		if connection, _, err := syscall.Accept(socket); err == nil {
			_ = syscall.Close(connection)
		}
	}
}
