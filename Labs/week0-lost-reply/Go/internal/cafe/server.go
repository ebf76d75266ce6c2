package cafe

import (
	"labkit"

	"node/internal/contract"
)

// A Server echoes texts, and keeps the list of orders.
type Server struct {
	// The items that were ordered, oldest first.
	orders []string
}

// NewServer creates the server. After a crash it is created again, with an empty memory.
func NewServer(id labkit.NodeID, members []labkit.NodeID) *Server {
	return &Server{}
}

// Status is where the checker reads the number of orders after every handler.
func (s *Server) Status() contract.CafeStatus {
	return contract.CafeStatus{Orders: len(s.orders)}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (s *Server) Start(ctx *labkit.Context, disk labkit.Disk) {
	disk.Load("orders", &s.orders)
}

// Receive is called when a message from the client arrives.
func (s *Server) Receive(ctx *labkit.Context, message any, sender labkit.NodeID) {
	switch message := message.(type) {
	case EchoRequest:
		s.echo(ctx, message, sender)
	case OrderRequest:
		s.order(ctx, message, sender)
	}
}

// echo sends the text back in an EchoResponse.
func (s *Server) echo(ctx *labkit.Context, request EchoRequest, client labkit.NodeID) {
	panic(labkit.NotImplemented{})
}

// order adds the item to the list, and confirms the order.
func (s *Server) order(ctx *labkit.Context, request OrderRequest, client labkit.NodeID) {
	s.orders = append(s.orders, request.Item)
	ctx.Persist("orders", s.orders)
	ctx.Send(OrderResponse{ID: request.ID, Number: len(s.orders)}, client)
}

// Handle is called when the suite asks for the list at the end of a run.
func (s *Server) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	ctx.Reply(contract.Orders{Items: s.orders}, token)
}

// TimerFired is never called, because the server sets no timers.
func (s *Server) TimerFired(ctx *labkit.Context, timer string) {}
