// Labbuild checks a student's module, and builds a copy in which maps have a fixed order.
//
// Usage: labbuild WEEK_FOLDER OUTPUT FILE...
//
// Each FILE is a path in WEEK_FOLDER, unless the folder replacements beside OUTPUT has a file to use
// in its place. The current folder must be labkit's. It prints its findings as JSON, and writes
// OUTPUT if there are none. It runs none of the student's code.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

const (
	moduleName      = "node"
	contractFolder  = "internal/contract"
	entryFolder     = "internal/programs"
	languageVersion = "1.22"
	maxFindings     = 20
)

// A finding is a reason why the code does not build.
type finding struct {
	Path string `json:"path"`
	Line int    `json:"line"`
	// "compiler", "import", "gob", or one of lab's kinds of forbidden use.
	Kind    string `json:"kind"`
	Subject string `json:"subject"`
}

func main() {
	findings, err := build(os.Args[1], os.Args[2], os.Args[3:])
	if err == nil {
		err = json.NewEncoder(os.Stdout).Encode(append([]finding{}, findings[:min(len(findings), maxFindings)]...))
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func build(week, output string, paths []string) ([]finding, error) {
	products := filepath.Dir(output)
	loaded := newModule()
	for _, path := range paths {
		text, err := os.ReadFile(filepath.Join(products, "replacements", path))
		if errors.Is(err, fs.ErrNotExist) {
			text, err = os.ReadFile(filepath.Join(week, path))
		}
		if err != nil {
			return nil, err
		}
		loaded.add(path, text)
	}
	if err := loaded.check(); err != nil || len(loaded.findings) > 0 {
		return loaded.findings, err
	}
	copied := filepath.Join(products, "module")
	if err := write(loaded.rewritten(), copied); err != nil {
		return nil, err
	}
	return compile(copied, output)
}

// write makes a folder a module with these files. The student's own go.mod has no effect.
func write(files map[string][]byte, folder string) error {
	library, err := os.Getwd()
	if err != nil {
		return err
	}
	manifest := "module %s\ngo %s\nrequire labkit v0.0.0\nreplace labkit => %q\n"
	files["go.mod"] = fmt.Appendf(nil, manifest, moduleName, languageVersion, library)
	if err := os.RemoveAll(folder); err != nil {
		return err
	}
	for path, text := range files {
		file := filepath.Join(folder, path)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, text, 0o644)); err != nil {
			return err
		}
	}
	return nil
}

var compilerError = regexp.MustCompile(`(?m)^(\S+\.go):(\d+):(?:\d+:)? (.+)$`)

// compile returns the few errors that only the compiler finds, such as a function without a body.
func compile(folder, output string) ([]finding, error) {
	// The linker takes a third less time without debug information. Stacks keep their lines.
	command := exec.Command("go", "build", "-ldflags=-s -w", "-o", output, "./"+entryFolder)
	command.Dir = folder
	printed, err := command.CombinedOutput()
	if err == nil {
		return nil, nil
	}
	var findings []finding
	for _, match := range compilerError.FindAllStringSubmatch(string(printed), -1) {
		line, _ := strconv.Atoi(match[2])
		findings = append(findings, finding{match[1], line, "compiler", match[3]})
	}
	if findings == nil {
		return nil, fmt.Errorf("go build: %w: %s", err, strings.TrimSpace(string(printed)))
	}
	return findings, nil
}
