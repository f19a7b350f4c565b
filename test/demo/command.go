package main

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"time"
)

func (d *demo) say(what string) {
	fmt.Printf("\n==> %s (%.0fs)\n", what, time.Since(d.started).Seconds())
}

// show runs a command, and prints it and its output.
func (d *demo) show(ctx context.Context, name string, args ...string) error {
	fmt.Printf("$ %s %s\n", name, strings.Join(args, " "))
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s %s: %w", name, strings.Join(args, " "), err)
	}
	return nil
}

// quiet prints and runs a command. Its output is part of the error if the command fails.
func (d *demo) quiet(ctx context.Context, stdin []byte, name string, args ...string) error {
	fmt.Printf("$ %s %s\n", name, strings.Join(args, " "))
	_, err := output(ctx, stdin, name, args...)
	return err
}

// excerpt is like show for kubectl, but prints only the text that matches a pattern, unless the command fails.
func (d *demo) excerpt(ctx context.Context, pattern *regexp.Regexp, args ...string) error {
	if d.verbose {
		return d.show(ctx, "kubectl", args...)
	}
	fmt.Printf("$ kubectl %s\n", strings.Join(args, " "))
	cmd := exec.CommandContext(ctx, "kubectl", args...)
	pipe, err := cmd.StdoutPipe()
	if err != nil {
		return err
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return err
	}
	var all strings.Builder
	for lines := bufio.NewScanner(pipe); lines.Scan(); {
		fmt.Fprintln(&all, lines.Text())
		if match := pattern.FindString(lines.Text()); match != "" {
			fmt.Println(strings.TrimSpace(match))
		}
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("kubectl %s: %w. The whole output was:\n%s", strings.Join(args, " "), err, &all)
	}
	return nil
}

// silent runs a command that is not part of the story.
func silent(ctx context.Context, name string, args ...string) error {
	_, err := output(ctx, nil, name, args...)
	return err
}

// output returns a command's standard output. If the command fails, the error contains all that it has printed.
func output(ctx context.Context, stdin []byte, name string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(stdin), &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s%s", name, strings.Join(args, " "), err, out, &stderr)
	}
	return string(out), nil
}
