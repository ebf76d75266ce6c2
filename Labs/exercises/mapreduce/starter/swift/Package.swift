// swift-tools-version: 6.0
import PackageDescription

let package = Package(
  name: "mapreduce",
  dependencies: [.package(path: "../.lab/LabKit")],
  targets: [
    // Your code. Add files as you like.
    .target(name: "Mapreduce", dependencies: ["LabKit"]),
    // What `lab` runs. Leave it as it is.
    .executableTarget(name: "exercise-node", dependencies: ["Mapreduce", "LabKit"]),
    .testTarget(name: "MapreduceTests", dependencies: ["Mapreduce", "LabKit"]),
  ],
  swiftLanguageModes: [.v6]
)
