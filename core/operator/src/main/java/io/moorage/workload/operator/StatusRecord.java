package io.moorage.workload.operator;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/** The stored part of an operator's last output. A new leader publishes the addresses before it calls the operator. */
record StatusRecord(JsonNode status, List<OperatorOutput.Address> addresses) {}
