// Command linearizable passes a history of registers to Porcupine, and prints "Ok", "Illegal" or, after a timeout, "Unknown".
//
// Usage: linearizable HISTORY.json PICTURE.html
//
// The history is a list of the Java record RegisterOperation. Unless it is "Ok", the picture shows where the search ended.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"
	"time"

	"github.com/anishathalye/porcupine"
)

type operation struct {
	Register string
	Kind     string
	Client   int
	Start    int64
	End      int64
	Value    int
}

// Every register starts with the value 1.
var model = porcupine.Model{
	Partition: byRegister,
	Init:      func() any { return 1 },
	Step: func(state, input, _ any) (bool, any) {
		op := input.(operation)
		return op.Kind != "READ" || op.Value == state, op.Value
	},
	DescribeOperation: func(input, _ any) string {
		op := input.(operation)
		return fmt.Sprint(op.Kind, " ", op.Register, " ", op.Value)
	},
}

func main() {
	text, err := os.ReadFile(os.Args[1])
	exitOn(err)
	var recorded []operation
	exitOn(json.Unmarshal(text, &recorded))
	result, info := porcupine.CheckOperationsVerbose(model, history(recorded), time.Minute)
	if result != porcupine.Ok {
		exitOn(porcupine.VisualizePath(model, info, os.Args[2]))
	}
	fmt.Print(result)
}

// A write with an unknown outcome can take effect at any later time, so it never returns. If no read has its value, it
// fits after all other operations. It is then left out, because each open write doubles the search.
// An abandoned write is optional too, but it cannot take effect after its end.
func history(recorded []operation) []porcupine.Operation {
	read := map[int]bool{}
	for _, op := range recorded {
		read[op.Value] = read[op.Value] || op.Kind == "READ"
	}
	var operations []porcupine.Operation
	for _, op := range recorded {
		if (op.Kind == "UNKNOWN_WRITE" || op.Kind == "ABANDONED_WRITE") && !read[op.Value] {
			continue
		}
		if op.Kind == "UNKNOWN_WRITE" {
			op.End = math.MaxInt64
		}
		operations = append(operations, porcupine.Operation{ClientId: op.Client, Input: op, Call: op.Start, Return: op.End})
	}
	return operations
}

func byRegister(history []porcupine.Operation) (parts [][]porcupine.Operation) {
	registers := map[string][]porcupine.Operation{}
	for _, op := range history {
		name := op.Input.(operation).Register
		registers[name] = append(registers[name], op)
	}
	for _, part := range registers {
		parts = append(parts, part)
	}
	return parts
}

func exitOn(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
