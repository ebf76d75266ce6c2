"""Reads `programs.py`, and splits it so that a node imports only its own program."""

import ast


def _table(statement: ast.stmt) -> ast.Dict | None:
    match statement:
        case ast.Assign([ast.Name("PROGRAMS")], ast.Dict() as table) | ast.AnnAssign(
            ast.Name("PROGRAMS"), _, ast.Dict() as table
        ):
            return table
    return None


def programs(tree: ast.Module) -> dict[str, ast.expr]:
    """The entries of `PROGRAMS`."""
    for table in filter(None, map(_table, tree.body)):
        entries = zip(table.keys, table.values, strict=True)
        return {str(key.value): value for key, value in entries if isinstance(key, ast.Constant)}
    return {}


def _names(node: ast.AST) -> set[str]:
    return {part.id for part in ast.walk(node) if isinstance(part, ast.Name)}


def split(tree: ast.Module) -> dict[str, ast.Module]:
    """A module per program, without the imports that only the others use.

    There are none if the file does more than import names and list them, or has one program.
    """
    entries = programs(tree)
    imports = [node for node in tree.body if isinstance(node, ast.ImportFrom)]
    statements = tree.body[1:] if ast.get_docstring(tree) else tree.body
    if len(entries) == 1 or statements[:-1] != imports:
        return {}
    modules = {}
    for name, value in entries.items():
        unused = _names(tree) - _names(value)
        body: list[ast.stmt] = [
            node for node in imports if any((a.asname or a.name) not in unused for a in node.names)
        ]
        table = ast.Dict([ast.Constant(name)], [value])
        body.append(ast.Assign([ast.Name("PROGRAMS", ast.Store())], table))
        modules[name] = ast.fix_missing_locations(ast.Module(body, []))
    return modules
