/// The suites of the course's weeks.
public enum Suites {}
