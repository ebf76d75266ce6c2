package cafe

import (
	"labkit"

	"node/internal/contract"
)

// saved is what the server persists, as one value.
type saved struct {
	orders  []string
	numbers map[int]int
}

// A Server echoes texts, and keeps the list of orders.
type Server struct {
	// The items that were ordered, oldest first.
	orders []string
	// The number that each processed order was given, by its id.
	numbers map[int]int
}

// NewServer creates the server. After a crash it is created again, with an empty memory.
func NewServer(id labkit.NodeID, members []labkit.NodeID) *Server {
	return &Server{numbers: map[int]int{}}
}

// Status is where the checker reads the number of orders after every handler.
func (s *Server) Status() contract.CafeStatus {
	return contract.CafeStatus{Orders: len(s.orders)}
}

// Start is called at the first start and after every crash. The disk has what you persisted.
func (s *Server) Start(ctx *labkit.Context, disk labkit.Disk) {
	var state saved
	if disk.Load("saved", &state) {
		s.orders, s.numbers = state.orders, state.numbers
	}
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
	ctx.Send(EchoResponse{ID: request.ID, Text: request.Text}, client)
}

// order adds the item to the list, and confirms the order.
func (s *Server) order(ctx *labkit.Context, request OrderRequest, client labkit.NodeID) {
	if number, isProcessed := s.numbers[request.ID]; isProcessed {
		ctx.Send(OrderResponse{ID: request.ID, Number: number}, client)
		return
	}
	s.orders = append(s.orders, request.Item)
	s.numbers[request.ID] = len(s.orders)
	ctx.Persist("saved", saved{s.orders, s.numbers})
	ctx.Send(OrderResponse{ID: request.ID, Number: len(s.orders)}, client)
}

// Handle is called when the suite asks for the list at the end of a run.
func (s *Server) Handle(ctx *labkit.Context, request labkit.Request, token labkit.Token) {
	ctx.Reply(contract.Orders{Items: s.orders}, token)
}

// TimerFired is never called, because the server sets no timers.
func (s *Server) TimerFired(ctx *labkit.Context, timer string) {}
