package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/ast"
	gobuild "go/build"
	"go/importer"
	"go/parser"
	"go/scanner"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strconv"
	"strings"
)

// A sourceFile is one of the files that are built.
type sourceFile struct {
	path   string
	text   []byte
	syntax *ast.File
}

// A module is the student's code with the contract and the entry point.
type module struct {
	positions *token.FileSet
	files     []sourceFile
	info      *types.Info
	// By folder. It is nil while the package is being checked.
	packages map[string]*types.Package
	library  types.Importer
	findings []finding
}

func newModule() *module {
	return &module{
		positions: token.NewFileSet(),
		info:      &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}},
		packages:  map[string]*types.Package{},
	}
}

func (m *module) report(at token.Pos, kind, subject string) {
	position := m.positions.Position(at)
	m.findings = append(m.findings, finding{position.Filename, position.Line, kind, subject})
}

// add parses a file, unless `go build` would leave it out.
func (m *module) add(name string, text []byte) {
	context := gobuild.Default
	context.OpenFile = func(string) (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
	isBuilt, err := context.MatchFile(path.Split(name))
	if strings.HasSuffix(name, "_test.go") || err == nil && !isBuilt {
		return
	}
	syntax, err := parser.ParseFile(m.positions, name, text, parser.SkipObjectResolution)
	var problems scanner.ErrorList
	if errors.As(err, &problems) {
		// The errors after a file's first one mostly follow from it.
		m.findings = append(m.findings, finding{name, problems[0].Pos.Line, "compiler", problems[0].Msg})
		return
	}
	m.files = append(m.files, sourceFile{name, text, syntax})
}

// check finds type errors, and what a node may not use.
func (m *module) check() error {
	imported := m.checkImports()
	if len(m.findings) > 0 {
		return nil
	}
	exports, err := exportFiles(imported)
	if err != nil {
		return err
	}
	m.library = importer.ForCompiler(m.positions, "gc", func(name string) (io.ReadCloser, error) {
		if exports[name] == "" {
			return nil, errors.New("this version of Go has no such package")
		}
		return os.Open(exports[name])
	})
	for _, file := range m.files {
		m.checkPackage(path.Dir(file.path))
	}
	for _, file := range m.files {
		m.checkUses(file.syntax)
	}
	return nil
}

// checkImports returns the allowed imports from outside the module.
func (m *module) checkImports() []string {
	imported := []string{"labkit"}
	for _, file := range m.files {
		for _, declaration := range file.syntax.Imports {
			name, _ := strconv.Unquote(declaration.Path.Value)
			if strings.HasPrefix(name, moduleName+"/") {
				continue
			}
			if kind := refusalOfImport(name); kind != "" {
				m.report(declaration.Pos(), kind, name)
			} else if !slices.Contains(imported, name) {
				imported = append(imported, name)
			}
		}
	}
	return imported
}

// exportFiles compiles packages, unless Go's cache has them, and returns the files with their types.
func exportFiles(names []string) (map[string]string, error) {
	arguments := []string{"list", "-e", "-export", "-f", "{{.ImportPath}}\t{{.Export}}"}
	command := exec.Command("go", append(arguments, names...)...)
	command.Stderr = os.Stderr
	listed, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w", err)
	}
	exports := map[string]string{}
	for _, line := range strings.Split(string(listed), "\n") {
		name, file, _ := strings.Cut(line, "\t")
		exports[name] = file
	}
	if exports["labkit"] == "" {
		return nil, errors.New("go list could not compile labkit")
	}
	return exports, nil
}

// Import implements types.Importer.
func (m *module) Import(name string) (*types.Package, error) {
	folder, isOwn := strings.CutPrefix(name, moduleName+"/")
	if !isOwn {
		return m.library.Import(name)
	}
	if checked := m.checkPackage(folder); checked != nil {
		return checked, nil
	}
	return nil, errors.New("it imports this package, or is not among the folders that lab builds")
}

// checkPackage returns nil if the folder has no files, or is in a cycle of imports.
func (m *module) checkPackage(folder string) *types.Package {
	if checked, isKnown := m.packages[folder]; isKnown {
		return checked
	}
	var files []*ast.File
	for _, file := range m.files {
		if path.Dir(file.path) == folder {
			files = append(files, file.syntax)
		}
	}
	if files == nil {
		return nil
	}
	m.packages[folder] = nil
	configuration := types.Config{Importer: m, GoVersion: "go" + languageVersion, Error: func(err error) {
		var problem types.Error
		if errors.As(err, &problem) {
			m.report(problem.Pos, "compiler", strings.Join(strings.Fields(problem.Msg), " "))
		}
	}}
	m.packages[folder], _ = configuration.Check(moduleName+"/"+folder, m.positions, files, m.info)
	return m.packages[folder]
}
