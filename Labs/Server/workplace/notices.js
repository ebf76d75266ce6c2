// JupyterLab cuts a notification after 140 characters.
const TEXTS = {
  en: {
    offline: name => `${name} is not saved yet, because the server does not answer. Keep this page open. The terminal waits.`,
    refused: (name, reason) => `${name} is not saved, so lab does not see your edits: ${reason}`,
    missing: name => `${name} was moved or deleted, so lab does not see the text in its tab.`,
    conflict: name => `${name} changed on disk while you edited it, and was reloaded. Your version is in ~/unsaved-edits.`,
    open: "Open my version",
  },
  ko: {
    offline: name => `서버가 응답하지 않아 ${name} 파일을 아직 저장하지 못했습니다. 이 페이지를 닫지 마세요. 터미널 입력은 저장한 뒤에 전달됩니다.`,
    refused: (name, reason) => `${name} 파일을 저장하지 못해 수정한 내용이 lab에 반영되지 않습니다: ${reason}`,
    missing: name => `${name} 파일이 이동되거나 삭제되어 탭의 내용이 lab에 반영되지 않습니다.`,
    conflict: name => `편집하는 동안 디스크의 ${name} 파일이 바뀌어 다시 불러왔습니다. 편집하던 내용은 ~/unsaved-edits에 있습니다.`,
    open: "편집하던 내용 열기",
  },
};
const nameOf = context => context.path.split("/").at(-1);

/// Tells the participant when a document differs from its file. A dialog would take the keys that they are typing.
export class Notices {
  #shown = new Map();

  constructor(notifications, documents, language) {
    Object.assign(this, { notifications, documents, texts: TEXTS[language] });
  }

  /// Shows a document's problem once, until `clear`.
  show(context, problem, reason) {
    if (this.#shown.get(context)?.problem === problem) return;
    this.clear(context);
    const id = this.notifications.error(this.texts[problem](nameOf(context), reason), { autoClose: false });
    this.#shown.set(context, { problem, id });
  }

  clear(context) {
    if (this.#shown.has(context)) this.notifications.dismiss(this.#shown.get(context).id);
    this.#shown.delete(context);
  }

  showConflict(context, copy) {
    const actions = [{ label: this.texts.open, callback: () => this.documents.openOrReveal(copy, "Editor") }];
    this.notifications.warning(this.texts.conflict(nameOf(context)), { autoClose: false, actions });
  }
}
