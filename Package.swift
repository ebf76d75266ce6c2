// swift-tools-version: 6.2
import Foundation
import PackageDescription

// Optimising makes a module's build three to five times as long. Tests do without it, because most wait for other programs,
// and so do the modules in which no command spends more than 4 % of its time. Before you add one, run `perf record -g` on
// `lab test`, `lab replay`, intake and a large gradebook, and charge each sample to its innermost module. GradePolicy, Settings,
// Exports and Languages stay optimised, because `lab gradebook` takes three times as long otherwise.
// -Osize for the others saves only about a twentieth of the build, and slows `lab check-history` by up to a fifth.
let unoptimised: [SwiftSetting] = [.unsafeFlags(["-Onone"], .when(configuration: .release))]

// Unoptimised code is about three times as large. These modules would make the students' wheel exceed 50 MB.
let optimisedForSize: [SwiftSetting] = [.unsafeFlags(["-Osize"], .when(configuration: .release))]

// For `swift test`, which uses a debug build. Its slowest tests spend their time in these targets: optimising makes
// `LinearizabilityOracleTests/register` 8 times as fast, and `ExperimentTests` 2.8 times.
let optimisedInDebug: [SwiftSetting] = [
  .unsafeFlags(
    ["-O", "-whole-module-optimization", "-num-threads", "2", "-disable-batch-mode", "-enable-default-cmo"],
    .when(configuration: .debug))
]

// For the modules that handle every event or state in `labdev bench`. There, run-time exclusivity checks took 23 % (Runner) and 6 %
// (Week1) of lab's processor time, and in the other weeks under 1 % each. Debug builds keep the checks.
let uncheckedExclusivity: [SwiftSetting] = [
  .unsafeFlags(["-enforce-exclusivity=unchecked"], .when(configuration: .release))
]

// Lets the weeks specialise the generic client pool, which otherwise looks up type metadata in every step. `@inlinable` would
// need `@usableFromInline` on every `package` declaration that the pool uses.
let specialisedByImporters: [SwiftSetting] = [
  .unsafeFlags(["-enable-cmo-everything"], .when(configuration: .release))
]

// The package of each outside module.
let packages: [String: String] = [
  "ArgumentParser": "swift-argument-parser", "GRDB": "GRDB.swift", "HeapModule": "swift-collections",
  "NIOCore": "swift-nio", "NIOHTTP1": "swift-nio", "NIOPosix": "swift-nio", "Yams": "Yams",
]

func dependencies(_ imports: [String]) -> [Target.Dependency] {
  imports.map { name in packages[name].map { .product(name: name, package: $0) } ?? .target(name: name) }
}

func name(at path: String) -> String { String(path.split(separator: "/").last ?? "") }

// Each target is named after its folder, and lists exactly the modules that it imports. `PackageTests` checks that.
func module(_ path: String, _ imports: [String], exclude: [String] = [], settings: [SwiftSetting] = [])
  -> Target
{
  .target(
    name: name(at: path), dependencies: dependencies(imports), path: "Sources/" + path, exclude: exclude,
    swiftSettings: settings)
}

func program(_ path: String, _ imports: [String], settings: [SwiftSetting] = []) -> Target {
  .executableTarget(
    name: name(at: path), dependencies: dependencies(imports), path: "Sources/" + path,
    swiftSettings: settings)
}

func tests(
  _ path: String, _ imports: [String], exclude: [String] = [], settings: [SwiftSetting] = unoptimised
) -> Target {
  // All tests are linked into one program, and TemporaryFolder with them.
  .testTarget(
    name: name(at: path), dependencies: dependencies(imports + ["TemporaryFolder"]), path: "Tests/" + path,
    exclude: exclude, swiftSettings: settings)
}

func testHelpers(_ path: String, _ imports: [String], settings: [SwiftSetting] = unoptimised) -> Target {
  .target(
    name: name(at: path), dependencies: dependencies(imports), path: "Tests/" + path, swiftSettings: settings)
}

let simulation: [Target] = [
  module(
    "Simulation/Runner", ["Checkers", "LabKit", "Localization", "Platform"], settings: uncheckedExclusivity),
  module("Simulation/Bridge", ["LabKit", "LinuxCalls"], settings: uncheckedExclusivity),
  module("Simulation/Shrinking", ["LabKit", "Localization", "Platform", "Runner"]),
  module(
    "Simulation/Workloads", ["Checkers", "LabKit", "Platform", "Runner"],
    settings: specialisedByImporters + uncheckedExclusivity),
  module("Simulation/Checkers", ["LabKit", "Localization"], settings: optimisedInDebug),
  module("Simulation/Histories", ["Checkers", "Localization"]),
  module(
    "Simulation/ModelChecker", ["Checkers", "LabKit", "Localization", "Platform", "Runner"],
    settings: uncheckedExclusivity),
]

let explanation: [Target] = [
  module("Explanation/Diagnosis", ["Checkers", "LabKit", "Localization", "Runner", "TerminalOutput"]),
  module(
    "Explanation/Stories", ["Checkers", "Diagnosis", "HTMLPages", "LabKit", "Runner", "TerminalOutput"],
    settings: optimisedForSize),
]

// A module per week, so that they compile in parallel and cannot depend on each other.
let weeks: [Target] = [
  module(
    "Weeks/Week0",
    ["Checkers", "Curriculum", "LabKit", "Localization", "Runner", "WeekSupport", "Workloads"]),
  module(
    "Weeks/Week1",
    [
      "Checkers", "Cluster", "Curriculum", "Diagnosis", "HTTPSupport", "LabKit", "Localization", "NIOHTTP1",
      "Platform", "Runner", "TerminalOutput", "WeekSupport", "Workloads",
    ], settings: uncheckedExclusivity),
  module(
    "Weeks/Week2",
    [
      "Charts", "Checkers", "Cluster", "Curriculum", "HTTPSupport", "Histories", "LabKit", "Localization",
      "NIOHTTP1", "Platform", "Runner", "WeekSupport", "Workloads",
    ]),
  module(
    "Weeks/Week3",
    [
      "Checkers", "Cluster", "Curriculum", "HTTPSupport", "Histories", "Kafka", "LabKit", "Localization",
      "NIOHTTP1", "Platform", "Runner", "WeekSupport", "Workloads",
    ]),
  module(
    "Weeks/Week4",
    [
      "Charts", "Checkers", "Cluster", "Curriculum", "HTTPSupport", "Histories", "LabKit", "Localization",
      "NIOHTTP1", "Platform", "Runner", "WeekSupport", "Workloads",
    ]),
  module(
    "Weeks/Byzantine",
    ["Checkers", "Curriculum", "LabKit", "Localization", "Runner", "WeekSupport", "Workloads"]),
  module(
    "Weeks/WeekSupport",
    ["Cluster", "Curriculum"]),
]

let weekRegistry: Target = module(
  "Weeks",
  [
    "Byzantine", "Curriculum", "Localization", "Settings", "Week0", "Week1", "Week2", "Week3", "Week4",
    "WeekSupport",
  ], exclude: weeks.map(\.name), settings: unoptimised)

let course: [Target] = [
  module(
    "Course/Curriculum",
    [
      "Charts", "Checkers", "CourseFiles", "LabKit", "Languages", "Localization", "Platform", "Runner",
      "SharedRecords", "TerminalOutput",
    ], settings: unoptimised),
  module(
    "Course/CourseFolder",
    ["CourseFiles", "Curriculum", "LabKit", "Languages", "Localization", "Platform", "Runner"],
    settings: unoptimised),
  module(
    "Course/Languages", ["CourseFiles", "LabKit", "Localization", "Platform", "Runner", "TerminalOutput"]),
  module(
    "Course/Builds", ["Checkers", "CourseFolder", "Curriculum", "LabKit", "Languages", "Platform", "Runner"],
    settings: unoptimised),
  module(
    "Course/StudentCommands",
    [
      "Builds", "Charts", "Checkers", "CourseFiles", "CourseFolder", "Curriculum", "Diagnosis", "Exercises",
      "Histories", "LabKit", "Languages", "Localization", "ModelChecker", "Platform", "ProgressDatabase",
      "Projects", "Runner", "Settings", "SharedRecords", "Shrinking", "Stories", "Submissions",
      "TerminalOutput", "TestReports", "WeekDiagrams",
    ], settings: optimisedForSize),
  module(
    "Course/TestReports",
    [
      "Checkers", "Curriculum", "Languages", "Platform", "ProgressDatabase", "Runner", "SharedRecords",
      "Shrinking", "Stories", "TerminalOutput",
    ], settings: unoptimised),
  module(
    "Course/ProgressDatabase", ["GRDB", "Localization", "Platform", "SQLiteSupport", "SharedRecords"],
    settings: unoptimised),
  module(
    "Course/Settings",
    ["Checkers", "Curriculum", "Languages", "Localization", "Platform", "Runner", "SharedRecords", "Yams"]),
  module(
    "Course/Submissions",
    [
      "Archives", "CourseFiles", "CourseFolder", "Curriculum", "Languages", "Localization", "Platform",
      "SharedRecords",
    ]),
  module("Course/SharedRecords", ["CourseFiles", "Localization"]),
  module("Course/Charts", ["HTMLPages", "Localization", "Runner", "TerminalOutput"], settings: unoptimised),
  module(
    "Course/WeekDiagrams",
    [
      "Checkers", "CourseFiles", "Curriculum", "Diagnosis", "Languages", "Localization", "Platform", "Runner",
      "Stories",
    ],
    settings: unoptimised),
  module(
    "Course/Projects",
    [
      "Checkers", "Cluster", "CourseFolder", "Curriculum", "HTTPSupport", "LabKit", "Languages",
      "Localization", "Platform", "Runner", "TerminalOutput", "Workloads",
    ]),
  module(
    "Course/Exercises",
    [
      "Checkers", "CourseFolder", "Curriculum", "Diagnosis", "LabKit", "Languages", "Localization",
      "Platform", "Projects", "Runner", "TerminalOutput", "Workloads",
    ]),
  module(
    "Course/Demonstrations",
    [
      "Builds", "CourseFolder", "Curriculum", "Languages", "Platform", "ProgressDatabase", "Runner",
      "SharedRecords", "StudentCommands", "Submissions", "TerminalOutput", "TestReports", "Verification",
    ], settings: unoptimised),
  module(
    "Course/KnownBugs",
    [
      "Builds", "CourseFolder", "Curriculum", "LabKit", "Languages", "Platform", "Runner", "SharedRecords",
      "TerminalOutput",
    ], settings: unoptimised),
  module(
    "Course/Verification",
    [
      "Builds", "Checkers", "CourseFolder", "Curriculum", "Exercises", "LabKit", "Languages", "Localization",
      "Platform", "ProgressDatabase", "Runner", "StudentCommands", "Submissions", "TerminalOutput",
      "TestReports",
    ], settings: unoptimised),
  module(
    "Course/Distribution",
    [
      "Archives", "Builds", "CourseFiles", "CourseFolder", "Curriculum", "HTMLPages", "Languages",
      "Localization", "Platform", "ProgressDatabase", "TerminalOutput", "WeekDiagrams",
    ], settings: unoptimised),
]

let grading: [Target] = [
  module(
    "Grading/GradebookDatabase",
    ["GRDB", "Localization", "Platform", "SQLiteSupport", "SQLiteURIs", "Settings", "SharedRecords", "Yams"]),
  module(
    "Grading/GradePolicy",
    ["GradebookDatabase", "Languages", "Localization", "Platform", "Settings", "SharedRecords"]),
  module(
    "Grading/Rosters", ["Archives", "CExpat", "GradebookDatabase", "Platform", "Settings", "Submissions"]),
  module(
    "Grading/Intake",
    [
      "Builds", "CourseFolder", "Curriculum", "GradePolicy", "GradebookDatabase", "LabKit", "Languages",
      "Localization", "Platform", "Rosters", "Runner", "Settings", "SharedRecords", "Submissions", "Yams",
    ], settings: unoptimised),
  module(
    "Grading/Decisions",
    [
      "Curriculum", "GradePolicy", "GradebookDatabase", "Intake", "Languages", "Localization", "Platform",
      "Rosters",
      "Runner", "Settings", "SharedRecords", "TerminalOutput",
    ], settings: unoptimised),
  module(
    "Grading/Exports",
    [
      "Archives", "Builds", "Checkers", "CourseFolder", "Curriculum", "Decisions", "Diagnosis", "GradePolicy",
      "GradebookDatabase", "HTMLPages", "Intake", "Languages", "Localization", "Platform", "Rosters",
      "Runner", "Settings", "SharedRecords", "Stories", "Submissions", "TerminalOutput", "TestReports",
    ]),
  module(
    "Grading/GradebookScreens",
    [
      "Decisions", "Exports", "GradePolicy", "GradebookDatabase", "Intake", "Platform", "Runner", "Settings",
      "SharedRecords", "TerminalOutput",
    ]),
  module(
    "Grading/Autograder",
    [
      "Curriculum", "Decisions", "Distribution", "Exports", "GradebookDatabase", "Intake", "Languages",
      "Platform", "Settings", "SharedRecords", "TerminalOutput",
    ], settings: unoptimised),
  module(
    "Grading/Grader",
    [
      "Builds", "CourseFiles", "CourseFolder", "Curriculum", "Decisions", "Diagnosis", "Exports",
      "GradePolicy", "GradebookDatabase", "Intake", "LabKit", "Languages", "Localization", "Platform",
      "Rosters", "Runner", "Settings", "SharedRecords", "Shrinking", "Submissions", "TerminalOutput",
      "WeekDiagrams",
    ], settings: unoptimised),
  module(
    "Grading/Interviews",
    [
      "Builds", "Checkers", "CourseFolder", "Curriculum", "Decisions", "Diagnosis", "Exports", "GradePolicy",
      "GradebookDatabase", "Grader", "HTMLPages", "LabKit", "Languages", "Localization", "Platform", "Runner",
      "Settings", "SharedRecords", "Shrinking", "Stories", "StudentCommands", "Submissions", "TerminalOutput",
      "WeekDiagrams",
    ], settings: unoptimised),
]

let live: [Target] = [
  module(
    "Live/Cluster",
    [
      "Checkers", "CourseFiles", "HTMLPages", "HTTPSupport", "HeapModule", "Histories", "Kafka", "LabKit",
      "Localization", "NIOCore", "NIOHTTP1", "NIOPosix", "Platform", "Runner", "TerminalOutput",
    ]),
  module("Live/Kafka", ["Archives", "HTTPSupport", "NIOCore"]),
]

let workshop: [Target] = [
  module("Workshop/WorkshopAPI", ["Localization"], settings: unoptimised),
  module(
    "Workshop/WorkshopClient",
    [
      "Builds", "CourseFolder", "Curriculum", "Exercises", "Languages", "Localization", "Platform",
      "ProgressDatabase", "Projects", "Runner", "Settings", "StudentCommands", "Submissions",
      "TerminalOutput", "TestReports", "WorkshopAPI",
    ], settings: unoptimised),
  module(
    "Workshop/WorkshopServer",
    [
      "Checkers", "CourseFolder", "Curriculum", "Decisions", "Exports", "GRDB", "GradePolicy",
      "GradebookDatabase", "Grader", "HTMLPages", "HTTPSupport", "Intake", "Languages", "Localization",
      "NIOHTTP1", "Platform", "Rosters", "Runner", "SQLiteSupport", "Settings", "SharedRecords",
      "Submissions", "TerminalOutput", "WorkshopAPI",
    ], settings: unoptimised),
]

// Debian 12's shared Expat needs a newer glibc than the rest of lab. Without a static one, lab bundles the shared one.
let hasStaticExpat: Bool = ["x86_64", "aarch64"].contains {
  FileManager.default.fileExists(atPath: "/usr/lib/\($0)-linux-gnu/libexpat.a")
}

let support: [Target] = [
  module("Support/Platform", ["LinuxCalls", "Localization"], exclude: ["LinuxCalls"]),
  module("Support/Platform/LinuxCalls", []),
  module("Support/Localization", []),
  module("Support/TerminalOutput", ["CourseFiles", "Localization", "Platform"]),
  module("Support/HTMLPages", ["CourseFiles", "Localization", "Platform"]),
  module("Support/Archives", ["CZlib", "Platform"]),
  module("Support/SQLiteSupport", ["Archives", "GRDB", "Localization"]),
  module("Support/SQLiteURIs", []),
  module("Support/HTTPSupport", ["Localization", "NIOCore", "NIOHTTP1", "NIOPosix"]),
  .target(
    name: "CExpat", path: "Sources/Support/CExpat",
    linkerSettings: [.linkedLibrary(hasStaticExpat ? ":libexpat.a" : "expat")]),
  .systemLibrary(name: "CZlib", path: "Sources/Support/CZlib"),
]

// What students receive. It travels as a resource beside the executable.
let labs: [Target] = [
  .target(name: "LabKit", path: "Labs/LabKit/Sources/LabKit", swiftSettings: optimisedInDebug),
  .target(
    name: "CourseFiles", dependencies: ["Platform"], path: "Labs", exclude: ["install", "setup.sh"],
    sources: ["CourseFiles.swift"],
    resources: [
      .copy("LabKit"), .copy("Python"), .copy("Go"), .copy("Other"), .copy("week0-lost-reply"),
      .copy("week1-raft"), .copy("week2-store"),
      .copy("week3-events"), .copy("project"), .copy("week4-chaos"), .copy("byzantine-faults"),
      .copy("Manual"), .copy("commit.txt"),
      .copy("Messages"), .copy("Pages"), .copy("Server"), .copy("Wheel"), .copy("exercises"),
    ]),
]

let testTargets: [Target] = [
  .target(name: "TemporaryFolder", path: "Tests/Support/TemporaryFolder"),
  testHelpers(
    "Support/TestSupport",
    [
      "Archives", "Checkers", "CourseFiles", "CourseFolder", "Curriculum", "Decisions", "Diagnosis", "GRDB",
      "GradePolicy", "GradebookDatabase", "Grader", "Intake", "LabKit", "Languages", "Localization",
      "Platform", "Rosters", "Runner", "Settings", "SharedRecords", "Stories", "Submissions",
      "TerminalOutput", "WeekDiagrams", "Weeks",
    ]),
  testHelpers("Simulation/CheckerSupport", ["Checkers"], settings: []),
  tests("Simulation/CheckersTests", ["CheckerSupport", "Checkers", "Platform"], settings: optimisedInDebug),
  tests("Simulation/BridgeTests", ["Bridge", "LabKit", "Languages", "TestSupport", "Weeks"]),
  tests("Simulation/HistoriesTests", ["Checkers", "Histories", "TestSupport"], exclude: ["Formats"]),
  tests(
    "Simulation/RunnerTests",
    [
      "Checkers", "Curriculum", "LabKit", "Languages", "Localization", "ModelChecker", "Platform", "Runner",
      "TestSupport", "Workloads",
    ]),
  tests(
    "Explanation/ExplanationTests",
    [
      "Checkers", "Curriculum", "Diagnosis", "LabKit", "Localization", "Platform", "Runner", "Stories",
      "TerminalOutput", "TestSupport", "Weeks",
    ], exclude: ["Cases", "Screens"]),
  tests(
    "Course/CourseTests",
    [
      "Builds", "Charts", "Checkers", "CourseFolder", "Curriculum", "Diagnosis", "Distribution", "Exercises",
      "GRDB", "LabKit", "Languages", "Localization", "Platform", "ProgressDatabase", "Projects", "Runner",
      "SQLiteSupport", "SharedRecords", "Stories", "StudentCommands", "TerminalOutput", "TestReports",
      "TestSupport", "Verification", "WeekDiagrams", "Weeks",
    ]),
  tests(
    "Weeks/WeeksTests",
    [
      "CheckerSupport", "Checkers", "Curriculum", "LabKit", "Localization", "Runner", "TestSupport", "Week1",
      "Week4", "Weeks",
    ]),
  tests(
    "Grading/GradingTests",
    [
      "Archives", "Builds", "CZlib", "Checkers", "CourseFolder", "Curriculum", "Decisions", "Exports", "GRDB",
      "GradePolicy", "GradebookDatabase", "Grader", "Intake", "KnownBugs", "LabKit", "Languages",
      "Localization", "Platform", "ProgressDatabase", "Rosters", "Runner", "SQLiteSupport", "Settings",
      "SharedRecords", "Submissions", "TestSupport", "Weeks",
    ]),
  tests(
    "Live/ClusterTests",
    [
      "Checkers", "Cluster", "HTTPSupport", "Kafka", "LabKit", "Languages", "Localization", "NIOHTTP1",
      "Platform", "Week3", "Weeks",
    ]),
  tests(
    "Workshop/WorkshopTests",
    [
      "Curriculum", "Decisions", "Grader", "Intake", "Localization", "Platform", "ProgressDatabase", "Runner",
      "SharedRecords", "TestSupport", "Weeks", "WorkshopAPI", "WorkshopClient", "WorkshopServer",
    ]),
  tests("Support/SupportTests", ["Localization", "Platform", "Runner", "TerminalOutput", "TestReports"]),
  tests("ArchitectureTests", ["Curriculum", "Localization", "Platform", "TestSupport", "Weeks"]),
  tests(
    "LabDevTests",
    [
      "ArgumentParser", "Curriculum", "Diagnosis", "Localization", "TestSupport", "Verification",
      "WeekDiagrams",
      "Weeks", "labdev",
    ]),
  // The executable itself, from the outside.
  tests(
    "LabTests",
    [
      "ArgumentParser", "Checkers", "CourseFolder", "Curriculum", "Decisions", "Diagnosis", "Exports",
      "GradePolicy", "GradebookDatabase", "Intake", "Languages", "Localization", "Platform",
      "ProgressDatabase", "Runner",
      "Settings", "SharedRecords", "Submissions", "TestSupport", "Verification", "Weeks", "lab",
    ], exclude: ["Help", "Releases"]),
]

// Every test that needs a student's Swift program, a sandbox, a browser or a server, and the slowest sweeps.
// The excluded folders have hostile student code, which the tests build in a sandbox.
let integrationTests: Target = tests(
  "IntegrationTests",
  [
    "Archives", "ArgumentParser", "Builds", "Checkers", "Cluster", "CourseFolder", "Curriculum", "Decisions",
    "Diagnosis", "Distribution", "Exercises", "GRDB", "GradePolicy", "GradebookDatabase", "Grader",
    "HTTPSupport", "Intake", "Interviews", "Kafka", "KnownBugs", "LabKit", "Languages", "Localization",
    "NIOCore", "NIOHTTP1", "NIOPosix", "Platform", "ProgressDatabase", "Runner", "Settings", "SharedRecords",
    "Shrinking", "Stories", "StudentCommands", "Submissions", "TerminalOutput", "TestReports", "TestSupport",
    "Verification", "WeekDiagrams", "Weeks", "WorkshopAPI", "WorkshopClient", "WorkshopServer", "lab",
    "labdev",
  ], exclude: ["Hostile/Nodes", "Hostile/Submissions"])

// SwiftPM compiles all test targets together, so `Tests/run` sets this variable to leave out the one that it does not run.
let systemTargets: [Target] =
  Context.environment["LAB_OMIT_INTEGRATION_TESTS"] == nil ? [integrationTests] : []

let package = Package(
  name: "distributed-lab",
  products: ["lab", "labbridge", "labdev"].map { .executable(name: $0, targets: [$0]) },
  dependencies: [
    .package(url: "https://github.com/apple/swift-argument-parser", from: "1.5.0"),
    .package(url: "https://github.com/groue/GRDB.swift", from: "7.0.0"),
    .package(url: "https://github.com/jpsim/Yams", from: "6.0.0"),
    .package(url: "https://github.com/apple/swift-collections", from: "1.1.0"),
    .package(url: "https://github.com/apple/swift-nio", from: "2.80.0"),
  ],
  targets: [
    program(
      "lab",
      [
        "ArgumentParser", "Autograder", "Builds", "Charts", "Checkers", "Cluster", "CourseFolder",
        "Curriculum", "Decisions", "Demonstrations", "Diagnosis", "Distribution", "Exercises", "Exports",
        "GradePolicy", "GradebookDatabase", "GradebookScreens", "Grader", "Histories", "Intake", "Interviews",
        "Kafka", "KnownBugs", "Languages", "Localization", "ModelChecker", "Platform", "ProgressDatabase",
        "Projects", "Rosters", "Runner", "SQLiteSupport", "Settings", "SharedRecords", "Shrinking", "Stories",
        "StudentCommands", "Submissions", "TerminalOutput", "TestReports", "Verification", "Weeks",
        "WorkshopAPI", "WorkshopClient", "WorkshopServer",
      ], settings: unoptimised),
    // Runs in a node's sandbox, beside a program that speaks JSON lines. So it links neither Foundation nor the rest of lab.
    program("labbridge", ["Bridge"]),
    // The maintainers' tools, which are neither installed nor packaged.
    program(
      "labdev",
      [
        "ArgumentParser", "Builds", "Checkers", "CourseFolder", "Curriculum", "Diagnosis", "Exercises",
        "KnownBugs", "LabKit", "Languages", "Localization", "ModelChecker", "Platform", "Projects", "Runner",
        "Shrinking", "Stories", "StudentCommands", "TerminalOutput", "TestReports", "Verification",
        "WeekDiagrams", "Weeks",
      ], settings: unoptimised),
    weekRegistry,
  ] + [simulation, explanation, weeks, course, grading, live, workshop, support, labs, testTargets].joined()
    + systemTargets,
  swiftLanguageModes: [.v6]
)
