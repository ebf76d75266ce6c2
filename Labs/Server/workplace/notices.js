// JupyterLab cuts a notification after 140 characters.
const TEXTS = {
  en: {
    greeting: "Your edits are saved automatically, and ~/earlier-versions has older copies. In Python, Tab completes a name.",
    offline: name => `${name} is not saved yet, because the server does not answer. Keep this page open.`,
    refused: (name, reason) => `${name} is not saved, so lab does not see your edits: ${reason}`,
    forbidden: name => `${name} is not saved: your login has ended, or the file is read-only. Copy your edits, and reload the page.`,
    missing: name => `${name} was moved or deleted, so lab does not see the text in its tab.`,
    conflict: name => `${name} changed on disk while you edited it, and was reloaded. Your version is in ~/unsaved-edits.`,
    open: "Open my version",
    disconnected: "There is no connection, so the terminal ignores what you type. This page reconnects by itself.",
    loggedOut: "Your login has ended, so the terminal ignores what you type. Copy any unsaved edits, and reload the page.",
    reconnected: "The connection is back. Check the terminal's last line, and type any missing command again.",
    ignoredKeys: "The terminal is reconnecting, and ignored what you typed.",
    lost: "Your server does not answer.",
    restart: "Start it again",
  },
  ko: {
    greeting: "수정한 내용은 자동으로 저장되고, 이전 버전은 ~/earlier-versions에 남습니다. Python에서는 Tab 키로 이름을 자동 완성합니다.",
    offline: name => `서버가 응답하지 않아 ${name} 파일을 아직 저장하지 못했습니다. 이 페이지를 닫지 마세요.`,
    refused: (name, reason) => `${name} 파일을 저장하지 못해 수정한 내용이 lab에 반영되지 않습니다: ${reason}`,
    forbidden: name => `로그인이 만료되었거나 읽기 전용이어서 ${name} 파일을 저장하지 못했습니다. 수정한 내용을 복사한 뒤 페이지를 새로 고치세요.`,
    missing: name => `${name} 파일이 이동되거나 삭제되어 탭의 내용이 lab에 반영되지 않습니다.`,
    conflict: name => `편집하는 동안 디스크의 ${name} 파일이 바뀌어 다시 불러왔습니다. 편집하던 내용은 ~/unsaved-edits에 있습니다.`,
    open: "편집하던 내용 열기",
    disconnected: "연결이 끊겨 터미널 입력을 무시합니다. 이 페이지는 자동으로 다시 연결됩니다.",
    loggedOut: "로그인이 만료되어 터미널 입력을 무시합니다. 저장하지 않은 내용을 복사한 뒤 페이지를 새로 고치세요.",
    reconnected: "다시 연결되었습니다. 터미널의 마지막 줄을 확인하고, 빠진 명령은 다시 입력하세요.",
    ignoredKeys: "터미널을 다시 연결하는 중이어서 방금 입력한 내용을 무시했습니다.",
    lost: "서버가 응답하지 않습니다.",
    restart: "서버 다시 시작",
  },
};
const BRIEF_MS = 8000;
const nameOf = context => context.path.split("/").at(-1);

/// Tells the participant when a document differs from its file, or the connection is lost. A dialog would take the keys that they are typing.
export class Notices {
  #shown = new Map();
  #outage;
  #stoppedServer;
  #reconnected;
  #ignoredKeysAt = -Infinity;

  constructor(notifications, documents, language) {
    Object.assign(this, { notifications, documents, texts: TEXTS[language] });
  }

  /// JupyterLab downloads its code for notifications with the first one, so that one must not come while offline.
  greet() {
    this.notifications.info(this.texts.greeting, { autoClose: BRIEF_MS });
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

  /// Shows why the server cannot be used, until `showReconnected`.
  showOutage(problem) {
    if (this.#outage?.problem === problem) return;
    this.#dismiss(this.#outage?.id, this.#reconnected);
    this.#outage = { problem, id: this.notifications.warning(this.texts[problem], { autoClose: false }) };
  }

  /// The hub answered in place of the participant's server.
  showStoppedServer(restart) {
    this.#dismiss(this.#stoppedServer);
    const actions = [{ label: this.texts.restart, callback: restart }];
    this.#stoppedServer = this.notifications.warning(this.texts.lost, { autoClose: false, actions });
  }

  showReconnected() {
    this.#dismiss(this.#outage?.id, this.#stoppedServer);
    this.#outage = this.#stoppedServer = undefined;
    this.#reconnected = this.notifications.success(this.texts.reconnected, { autoClose: BRIEF_MS });
  }

  showIgnoredKeys() {
    if (this.#outage || performance.now() < this.#ignoredKeysAt + BRIEF_MS) return;
    this.#ignoredKeysAt = performance.now();
    this.notifications.warning(this.texts.ignoredKeys, { autoClose: BRIEF_MS });
  }

  /// Without an id, JupyterLab would dismiss every notification.
  #dismiss(...ids) {
    for (const id of ids.filter(Boolean)) this.notifications.dismiss(id);
  }

  showConflict(context, copy) {
    const actions = [{ label: this.texts.open, callback: () => this.documents.openOrReveal(copy, "Editor") }];
    this.notifications.warning(this.texts.conflict(nameOf(context)), { autoClose: false, actions });
  }
}
