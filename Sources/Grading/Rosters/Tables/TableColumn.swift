import Foundation

/// What a column of a roster, a worksheet or a table of times holds.
package enum TableColumn: CaseIterable {
  /// The university's id, under a header that can mean nothing else.
  case universityID
  /// A bare "id": Canvas's id in a table from Canvas, otherwise the student's.
  case id
  /// Moodle's "Participant 77", or the id in a roster from GitHub Classroom.
  case identifier
  case canvasID, login, github, name, firstName, lastName, email, section, groups, team, role, submissionTime

  /// The headers that mean this column, in the form that `normalized` gives them.
  private var headers: [String] {
    switch self {
    case .universityID:
      [
        "studentid", "studentnumber", "studentno", "studentidnumber", "idnumber", "sisid", "sisuserid", "sid",
        "universityid", "orgdefinedid", "matriculationnumber", "rosteridentifier", "학번", "학생번호", "id번호",
      ]
    case .id: ["id", "userid"]
    case .identifier: ["identifier", "식별자"]
    case .canvasID: ["canvasid", "canvasuserid"]
    case .login: ["login", "loginid", "sisloginid", "username", "netid", "아이디", "사용자아이디", "로그인", "계정"]
    case .github: ["github", "githubusername", "githublogin", "깃허브", "깃허브아이디"]
    case .name: ["name", "fullname", "studentname", "student", "이름", "성명", "학생", "학생명", "학생이름", "전체이름"]
    case .firstName: ["firstname", "givenname", "first"]
    case .lastName: ["lastname", "surname", "familyname", "last", "성"]
    case .email: ["email", "emailaddress", "mail", "studentemail", "이메일", "이메일주소", "메일", "메일주소", "전자우편"]
    case .section: ["section", "sections", "sectionname", "분반", "반", "섹션"]
    case .groups: ["groups", "모둠", "그룹"]
    case .team: ["team", "teamname", "group", "groupname", "팀", "팀명", "조"]
    case .role: ["role", "roles", "역할"]
    case .submissionTime:
      [
        "lastmodifiedsubmission", "최종수정제출", "최종수정제출물", "마지막수정제출", "마지막수정됨제출", "submissiontime",
        "submissiontimestamp",
        "submissiondate", "submittedat", "submitted", "received", "receivedat", "timestamp", "time", "date",
        "제출시각",
        "제출시간", "제출일시", "제출일", "타임스탬프",
      ]
    }
  }

  private static let byHeader: [String: TableColumn] = Dictionary(
    uniqueKeysWithValues: allCases.flatMap { column in column.headers.map { ($0, column) } })

  /// The column that a header names. A translation or remark in parentheses is allowed: "학번 (Student ID)".
  init?(header: String) {
    let parts = header.split { $0 == "(" || $0 == "/" }
    let known =
      Self.byHeader[Self.normalized(header)] ?? parts.first.flatMap { Self.byHeader[Self.normalized($0)] }
    guard let known else { return nil }
    self = known
  }

  /// Lowercase letters and digits only.
  package static func normalized(_ text: some StringProtocol) -> String {
    text.precomposedStringWithCompatibilityMapping.lowercased().filter { $0.isLetter || $0.isNumber }
  }
}
