/// Tells the name of a team from a word that people write for "no team".
package enum TeamName {
  /// In the form that `TableColumn.normalized` gives them.
  private static let none: Set<String> = [
    "", "0", "x", "n", "na", "nan", "nil", "null", "no", "none", "false", "nobody", "noone", "blank", "empty",
    "noteam", "nogroup", "nopartner", "notapplicable", "notassigned", "notinagroup", "notinateam",
    "notamemberofanygroup", "defaultgroup", "unassigned", "ungrouped", "unknown", "undecided", "pending",
    "tba", "tbc", "tbd",
    "alone", "solo", "self", "single", "individual", "individually", "없음", "팀없음", "조없음", "해당없음", "무", "미정",
    "미배정",
    "기본그룹", "기본모둠", "개인", "혼자", "단독",
  ]

  package static func mayMeanNone(_ text: some StringProtocol) -> Bool {
    // An emoji is a name.
    none.contains(TableColumn.normalized(text))
      && !text.unicodeScalars.contains(where: \.properties.isEmojiPresentation)
  }
}
