"""Runs python-lsp-server, with the imports that a week's code and tests have under lab."""

from pathlib import Path

from pylsp import _utils
from pylsp.__main__ import main
from pylsp.workspace import Workspace


def source_roots(workspace: Workspace, document_path: str) -> list[str]:
    """pylsp's own setting is one list for all files, but each week has its own modules."""
    folders = Path(document_path).parents
    roots = [folder / name for folder in folders for name in ("src", ".lab/python")]
    return [str(root) for root in roots if root.is_dir()]


if __name__ == "__main__":
    Workspace.source_roots = source_roots
    # pylsp would start black once for each signature in a list of completions.
    _utils.format_signature = lambda signature, **options: signature
    main()
