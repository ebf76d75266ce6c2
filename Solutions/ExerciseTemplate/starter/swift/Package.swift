// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "new-exercise",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "NewExercise", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "exercise-node", dependencies: ["NewExercise", "LabKit"]),
    .testTarget(name: "NewExerciseTests", dependencies: ["NewExercise", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)
