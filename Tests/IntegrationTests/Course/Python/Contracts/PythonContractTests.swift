import Foundation
import TestSupport
import Testing

@Suite("The weeks' contracts in Python")
struct PythonContractTests {
  private static let weeks: URL = LabProcess.repository.appendingPathComponent(
    "Labs/LabKit/Sources/LabKit/Weeks")
  private static let samples: [String: @Sendable () throws -> ContractSamples] = [
    "Week0": ContractSamples.week0, "Week1": ContractSamples.week1, "Week2": ContractSamples.week2,
    "Week3": ContractSamples.week3, "Week4": ContractSamples.week4, "Byzantine": ContractSamples.byzantine,
  ]

  private static var folders: [String] {
    get throws {
      try FileManager.default.contentsOfDirectory(atPath: weeks.path).filter { !$0.hasSuffix(".swift") }
    }
  }

  @Test(arguments: try folders)
  func `Every case of a contract has a sample, which labkit reads and writes as LabKit does`(week: String)
    throws
  {
    let makeSamples = try #require(Self.samples[week])
    let samples = try makeSamples()
    #expect(try samples.uncoveredTypes(in: Self.weeks.appendingPathComponent(week)) == [])
    let file = try Scratch.folder().appendingPathComponent("samples.json")
    try JSONEncoder().encode(samples.samples).write(to: file)
    let repository = LabProcess.repository.path
    let result = try LabProcess(
      ["-B", repository + "/Tests/Python/check_samples.py", file.path], in: Scratch.folder(),
      environment: [
        "PYTHONPATH": PythonCourse("week0", isSolved: false).folder.path + "/.lab/python", "PYTHONUTF8": "1",
      ],
      executable: URL(fileURLWithPath: "/usr/bin/python3")
    ).wait()
    #expect(result.output == "\(samples.samples.count) samples agree\n", "\(result.errors)")
  }
}
