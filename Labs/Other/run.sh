# The command that starts your program, in the same copy. See: lab read json-protocol
# For example:
#   java -cp out Main
#   target/release/node
#   node main.js
