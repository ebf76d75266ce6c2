// JupyterLab cuts a notification after 140 characters.
const TEXTS = {
  en: {
    greeting: "Your edits are saved automatically. In Python, Tab completes a name.",
    offline: name => `${name} is not saved yet, because the server does not answer. Keep this page open. The terminal waits.`,
    refused: (name, reason) => `${name} is not saved, so lab does not see your edits: ${reason}`,
    forbidden: name => `${name} is not saved: your login has ended, or the file is read-only. Copy your edits, and reload the page.`,
    missing: name => `${name} was moved or deleted, so lab does not see the text in its tab.`,
    conflict: name => `${name} changed on disk while you edited it, and was reloaded. Your version is in ~/unsaved-edits.`,
    open: "Open my version",
    lost: "Your server does not answer.",
    restart: "Start it again",
  },
  ko: {
    greeting: "수정한 내용은 자동으로 저장됩니다. Python에서는 Tab 키로 이름을 자동 완성합니다.",
    offline: name => `서버가 응답하지 않아 ${name} 파일을 아직 저장하지 못했습니다. 이 페이지를 닫지 마세요. 터미널 입력은 저장한 뒤에 전달됩니다.`,
    refused: (name, reason) => `${name} 파일을 저장하지 못해 수정한 내용이 lab에 반영되지 않습니다: ${reason}`,
    forbidden: name => `로그인이 만료되었거나 읽기 전용이어서 ${name} 파일을 저장하지 못했습니다. 수정한 내용을 복사한 뒤 페이지를 새로 고치세요.`,
    missing: name => `${name} 파일이 이동되거나 삭제되어 탭의 내용이 lab에 반영되지 않습니다.`,
    conflict: name => `편집하는 동안 디스크의 ${name} 파일이 바뀌어 다시 불러왔습니다. 편집하던 내용은 ~/unsaved-edits에 있습니다.`,
    open: "편집하던 내용 열기",
    lost: "서버가 응답하지 않습니다.",
    restart: "서버 다시 시작",
  },
};
const nameOf = context => context.path.split("/").at(-1);

/// Tells the participant when a document differs from its file. A dialog would take the keys that they are typing.
export class Notices {
  #shown = new Map();
  #lost;

  constructor(notifications, documents, language) {
    Object.assign(this, { notifications, documents, texts: TEXTS[language] });
  }

  /// JupyterLab downloads its code for notifications with the first one, so that one must not come while offline.
  greet() {
    this.notifications.info(this.texts.greeting, { autoClose: 8000 });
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

  /// There is a `restart` if the hub answered in place of the participant's server.
  showLostConnection(restart) {
    if (this.#lost) this.notifications.dismiss(this.#lost);
    const actions = restart ? [{ label: this.texts.restart, callback: restart }] : [];
    this.#lost = this.notifications.warning(this.texts.lost, { autoClose: restart ? false : 5000, actions });
  }

  showConflict(context, copy) {
    const actions = [{ label: this.texts.open, callback: () => this.documents.openOrReveal(copy, "Editor") }];
    this.notifications.warning(this.texts.conflict(nameOf(context)), { autoClose: false, actions });
  }
}
