const CLASSES = { "+": "lab-added", "-": "lab-removed" };

/// Marks the lines of a handout's diffs, for which JupyterLab's highlighter has no colours.
export function colourDiffs(handout) {
  for (const code of handout.querySelectorAll("code.language-diff")) {
    code.replaceChildren(...(code.textContent.match(/.*\n|.+/g) ?? []).map(line =>
      Object.assign(document.createElement("span"), { textContent: line, className: CLASSES[line[0]] ?? "" })));
  }
}
