import TestSupport
import Testing

struct PythonLibraryUnitTests {
  @Test func `The Python library passes its unit tests, as a student receives it`() throws {
    let student = Term(in: try Scratch.folder())
    try student.lab("start week0 --python")
    let result = try LabProcess.shell(
      "\(LabProcess.pytest) '\(LabProcess.repository.path)/Tests/Python/Library'", in: student.folder,
      environment: ["PYTHONPATH": student.folder.path + "/.lab/python", "PYTHONDONTWRITEBYTECODE": "1"])
    #expect(result.status == 0, "\(result.output)\(result.errors)")
  }
}
