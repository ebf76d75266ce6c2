@_spi(Checker) import LabKit
import Platform

extension HostedProcess {
  /// Throws if an exercise's scenario names a program that the entry point lacks. That file is the author's.
  func requireProgram(of scenario: Scenario) throws(LabError) {
    guard let name = ExerciseProgram(id: scenario.program)?.name, !programs.contains(name) else { return }
    throw LabError(
      translatable:
        "the starter's entry point has no program \"\(name)\". In Python, PROGRAMS must be one literal dict with all programs."
    )
  }
}
