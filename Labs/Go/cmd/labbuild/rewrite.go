package main

import (
	"bytes"
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
)

// An edit replaces the text between two positions. It keeps the number of every line.
type edit struct {
	start, end token.Pos
	text       string
}

// rewritten returns the files to compile, by their paths.
func (m *module) rewritten() map[string][]byte {
	files := m.registrations()
	for _, file := range m.files {
		files[file.path] = m.withOrderedMaps(file)
	}
	return files
}

// registrations returns a file per package that tells labkit the names of its types, so that a node
// can receive a message that it has never sent.
func (m *module) registrations() map[string][]byte {
	// The protocol fixes the names of the contract's types, so they come first.
	folders := []string{contractFolder}
	for _, file := range m.files {
		if folder := path.Dir(file.path); !slices.Contains(folders, folder) {
			folders = append(folders, folder)
		}
	}
	files, isTaken := map[string][]byte{}, map[string]bool{}
	for _, folder := range folders {
		checked := m.packages[folder]
		text := fmt.Appendf(nil, "package %s\nimport labKit \"labkit\"\n", checked.Name())
		if folder != contractFolder {
			// A node gets the contract's values even if it has not used their types yet.
			text = fmt.Appendf(text, "import _ %q\n", moduleName+"/"+contractFolder)
		}
		text = append(text, "var _ labKit.Node\nfunc init() {\n"...)
		for _, name := range checked.Scope().Names() {
			if !isSendable(checked.Scope().Lookup(name)) {
				continue
			}
			registered := name
			if isTaken[name] {
				registered = strings.TrimPrefix(folder, "internal/") + "." + name
			}
			isTaken[name] = true
			text = fmt.Appendf(text, "labKit.Register[%s](%q)\n", name, registered)
		}
		// Go runs the init functions in the order of their files' names.
		files[folder+"/0_lab_types.go"] = append(text, "}\n"...)
	}
	return files
}

func isSendable(object types.Object) bool {
	name, isType := object.(*types.TypeName)
	if !isType || name.IsAlias() || types.IsInterface(name.Type()) {
		return false
	}
	named, isNamed := name.Type().(*types.Named)
	return isNamed && named.TypeParams().Len() == 0
}

// withOrderedMaps returns a file in which loops and iterators visit maps in the order of their keys.
func (m *module) withOrderedMaps(file sourceFile) []byte {
	source := func(start, end token.Pos) []byte {
		positions := m.positions.File(start)
		return file.text[positions.Offset(start):positions.Offset(end)]
	}
	var edits []edit
	ending := ""
	ast.Inspect(file.syntax, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.RangeStmt:
			if node.Key != nil && isMap(m.info.TypeOf(node.X)) {
				edits = append(edits, loopEdits(node)...)
			}
		case *ast.SelectorExpr:
			if m.isUnorderedFunction(node.Sel) {
				edits = append(edits, edit{node.Pos(), node.X.End(), "labOrdered"})
				// The import of maps must stay in use.
				ending = fmt.Sprintf("\nvar _ = %s.Clone[map[int]int]\n", source(node.Pos(), node.X.End()))
			}
		}
		return true
	})
	if edits == nil {
		return file.text
	}
	edits = append(edits, edit{file.syntax.Name.End(), file.syntax.Name.End(), `; import labOrdered "labkit/ordered"`})
	slices.SortStableFunc(edits, func(a, b edit) int { return cmp.Compare(a.start, b.start) })
	var text []byte
	copied := file.syntax.FileStart
	for _, each := range edits {
		text = append(append(text, source(copied, each.start)...), each.text...)
		text = append(text, bytes.Repeat([]byte{'\n'}, bytes.Count(source(each.start, each.end), []byte{'\n'}))...)
		copied = each.end
	}
	return append(append(text, source(copied, file.syntax.FileEnd)...), ending...)
}

func (m *module) isUnorderedFunction(name *ast.Ident) bool {
	member := m.packageMember(name)
	return member != nil && member.Pkg().Path() == "maps" &&
		slices.Contains([]string{"All", "Keys", "Values", "DeleteFunc"}, member.Name())
}

// loopEdits turns `for k, v := range m { … }` into a loop over an iterator. Its body gets a block of
// its own, because it may declare k again.
func loopEdits(loop *ast.RangeStmt) []edit {
	var targets, values []string
	for index, target := range []ast.Expr{loop.Key, loop.Value} {
		if name, isName := target.(*ast.Ident); target != nil && (!isName || name.Name != "_") {
			targets = append(targets, types.ExprString(target))
			values = append(values, []string{"labIterator.Key", "labIterator.Value"}[index])
		}
	}
	if targets == nil {
		return nil
	}
	assignment := fmt.Sprint(strings.Join(targets, ", "), loop.Tok, strings.Join(values, ", "))
	return []edit{
		{loop.For, loop.X.Pos(), "for labIterator := labOrdered.Range("},
		{loop.X.End(), loop.Body.Lbrace + 1, "); labIterator.Next(); { " + assignment + "; {"},
		{loop.Body.End(), loop.Body.End(), "}"},
	}
}

// isMap also looks into a type parameter's constraint.
func isMap(kind types.Type) bool {
	switch kind := kind.Underlying().(type) {
	case *types.Map:
		return true
	case *types.Union:
		return isMap(kind.Term(0).Type())
	case *types.Interface:
		for index := range kind.NumEmbeddeds() {
			if isMap(kind.EmbeddedType(index)) {
				return true
			}
		}
	}
	return false
}
