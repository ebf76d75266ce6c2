package cafe

import (
	"labkit"

	"node/internal/contract"
)

// A pendingRequest is a request that the server has not answered yet.
type pendingRequest struct {
	message any
	token   labkit.Token
}

// A Client passes a customer's requests to the server, and the server's responses back.
type Client struct {
	server  labkit.NodeID
	lastID  int
	pending map[int]pendingRequest
}

// NewClient creates the client.
func NewClient(id labkit.NodeID, members []labkit.NodeID) *Client {
	return &Client{server: members[0], pending: map[int]pendingRequest{}}
}

// Status is shown in diagrams.
func (c *Client) Status() contract.CafeStatus {
	return contract.CafeStatus{Pending: len(c.pending)}
}

// Start has nothing to load, because the client never crashes this week.
func (c *Client) Start(ctx *labkit.Context, disk labkit.Disk) {}

// Handle is called when the customer asks for something. You reply to the token later.
func (c *Client) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	c.lastID++
	var message any
	switch request := request.(type) {
	case contract.Echo:
		message = EchoRequest{ID: c.lastID, Text: request.Text}
	case contract.Order:
		message = OrderRequest{ID: c.lastID, Item: request.Item}
	default:
		return
	}
	c.pending[c.lastID] = pendingRequest{message, token}
	ctx.Send(message, c.server)
}

// Receive is called when a message from the server arrives.
func (c *Client) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case EchoResponse:
		c.finish(ctx, message.ID, contract.Echoed{Text: message.Text})
	case OrderResponse:
		c.finish(ctx, message.ID, contract.Confirmed{Number: message.Number})
	}
}

// TimerFired is called when a timer that you set fires.
func (c *Client) TimerFired(ctx *labkit.Context, timer string) {
	panic(labkit.NotImplemented{})
}

// finish replies to the customer. A second response with the same id is ignored.
func (c *Client) finish(ctx *labkit.Context, id int, reply labkit.Reply) {
	if request, isPending := c.pending[id]; isPending {
		delete(c.pending, id)
		ctx.Reply(reply, request.token)
	}
}
