import Bridge

// lab starts this program, with the path of a student's program as its only argument.
if let program = CommandLine.arguments.dropFirst().first {
  Bridge.serve(program: program)
} else {
  print("This program is run by lab. Type: lab test")
}
