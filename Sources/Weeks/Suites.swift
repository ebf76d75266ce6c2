import Runner

/// The suites of the course's weeks.
public enum Suites {
  public static let all: [Suite] = Week.all.map(\.suite)
}
