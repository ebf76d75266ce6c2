# The commands that build your program, if it needs a build. lab runs them in a copy of this folder.
# For example:
#   javac -d out src/*.java
#   cargo build --release --quiet
