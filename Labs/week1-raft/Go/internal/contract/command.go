package contract

import "labkit"

// ToCommand returns the request as a command for the log.
func (request KeyValueRequest) ToCommand() Command {
	return Command{ID: request.commandID(), Payload: labkit.Encode(request)}
}

// ToRequest returns the request in a command, or false if it holds none. The command may be nil,
// as that of a no-op entry is.
func (command *Command) ToRequest() (KeyValueRequest, bool) {
	var request KeyValueRequest
	if command == nil || labkit.Decode(command.Payload, &request) != nil {
		return KeyValueRequest{}, false
	}
	return request, true
}

// commandID returns the ID by which the checkers find the request in a log.
func (request KeyValueRequest) commandID() uint64 {
	id := request.Session ^ (uint64(request.Sequence)*0x9E3779B97F4A7C15 + 0x7F4A7C159E3779B9)
	id = (id ^ id>>30) * 0xBF58476D1CE4E5B9
	id = (id ^ id>>27) * 0x94D049BB133111EB
	return id ^ id>>31
}
