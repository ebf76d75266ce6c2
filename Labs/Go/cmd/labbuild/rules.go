package main

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
)

// The packages that a node may import, each with those below it. refusalOfMember limits some.
var allowedPackages = []string{
	"bufio", "bytes", "cmp", "compress", "container", "crypto/md5", "crypto/sha1", "crypto/sha256", "crypto/sha512",
	"encoding", "errors", "fmt", "hash", "io", "iter", "labkit", "log", "maps", "math", "os", "path", "reflect",
	"regexp", "slices", "sort", "strconv", "strings", "sync", "time", "unicode",
}

// The reasons for refusing a package and those below it. They take precedence.
var refusedPackages = map[string]string{
	"math/rand": "randomness", "crypto/rand": "randomness", "hash/maphash": "hashing", "encoding/gob": "gob",
	"context": "concurrency", "net": "network", "log/syslog": "network", "io/ioutil": "file", "path/filepath": "file",
	"embed": "file", "os/exec": "process", "os/signal": "process", "os/user": "environment", "runtime": "environment",
	"syscall": "interposition", "unsafe": "interposition", "plugin": "interposition", "C": "interposition",
}

func isWithin(name, parent string) bool { return name == parent || strings.HasPrefix(name, parent+"/") }

// refusalOfImport returns the kind of finding, or "" if the package is allowed.
func refusalOfImport(name string) string {
	for parent, kind := range refusedPackages {
		if isWithin(name, parent) {
			return kind
		}
	}
	if slices.ContainsFunc(allowedPackages, func(parent string) bool { return isWithin(name, parent) }) {
		return ""
	}
	return "import"
}

// refusalOfMember returns the kind of finding, or "" if a package's function, type or variable is allowed.
func refusalOfMember(packageName, member string) string {
	isAmong := func(names ...string) bool { return slices.Contains(names, member) }
	switch {
	case packageName == "time" && isAmong("Now", "Since", "Until", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker"):
		return "clock"
	case packageName == "sync" && !isAmong("Mutex", "RWMutex", "Locker", "Once", "OnceFunc", "OnceValue", "OnceValues"):
		return "concurrency"
	case packageName == "reflect" && !isAmong("DeepEqual", "TypeOf", "TypeFor", "Type"):
		return "interposition"
	case packageName == "log" && isAmong("Fatal", "Fatalf", "Fatalln"), packageName == "os" && isAmong("Exit", "StartProcess"):
		return "process"
	case packageName == "os" && isAmong("Getenv", "LookupEnv", "Environ", "Args", "Getpid", "Hostname"):
		return "environment"
	case packageName == "os" && !isAmong("Stdout", "Stderr"):
		return "file"
	}
	return ""
}

// checkUses reports what would make a run differ from its replay.
func (m *module) checkUses(file *ast.File) {
	for _, declaration := range file.Decls {
		function, isFunction := declaration.(*ast.FuncDecl)
		isInit := isFunction && function.Recv == nil && function.Name.Name == "init"
		ast.Inspect(declaration, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.GoStmt:
				m.report(node.Pos(), "concurrency", "go")
			case *ast.SelectStmt:
				m.report(node.Pos(), "concurrency", "select")
			case *ast.Ident:
				m.checkName(node)
			}
			if !isInit {
				for _, target := range m.assignedBy(node) {
					m.checkAssignment(target)
				}
			}
			return true
		})
	}
}

// packageMember returns what a name refers to, if that is declared at the top of a package.
func (m *module) packageMember(name *ast.Ident) types.Object {
	object := m.info.Uses[name]
	if object == nil || object.Pkg() == nil || object.Parent() != object.Pkg().Scope() {
		return nil
	}
	return object
}

func (m *module) checkName(name *ast.Ident) {
	if member := m.packageMember(name); member != nil {
		if kind := refusalOfMember(member.Pkg().Path(), member.Name()); kind != "" {
			m.report(name.Pos(), kind, member.Pkg().Name()+"."+member.Name())
		}
	}
}

func (m *module) assignedBy(node ast.Node) []ast.Expr {
	switch node := node.(type) {
	case *ast.AssignStmt:
		return node.Lhs
	case *ast.IncDecStmt:
		return []ast.Expr{node.X}
	case *ast.CallExpr:
		if name, isName := node.Fun.(*ast.Ident); isName && len(node.Args) > 0 {
			if _, isBuiltin := m.info.Uses[name].(*types.Builtin); isBuiltin && (name.Name == "delete" || name.Name == "clear") {
				return node.Args[:1]
			}
		}
	}
	return nil
}

// checkAssignment reports a change of a package's variable, or of a part of one.
func (m *module) checkAssignment(target ast.Expr) {
	switch target := target.(type) {
	case *ast.Ident:
		if member := m.packageMember(target); member != nil {
			m.report(target.Pos(), "sharedState", target.Name)
		}
	case *ast.SelectorExpr:
		m.checkAssignment(target.X)
		m.checkAssignment(target.Sel)
	case *ast.IndexExpr:
		m.checkAssignment(target.X)
	case *ast.StarExpr:
		m.checkAssignment(target.X)
	case *ast.ParenExpr:
		m.checkAssignment(target.X)
	}
}
