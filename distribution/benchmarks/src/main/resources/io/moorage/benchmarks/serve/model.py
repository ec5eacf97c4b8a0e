"""The work of one request, which is the same in Moorage and in Ray Serve."""

import os
import time


class Model:
    """Without files, it loads and computes nothing."""

    def __init__(self, weights=None, tokenizer=None):
        self.session = None
        if weights:
            import onnxruntime
            from tokenizers import Tokenizer

            specification = Tokenizer.from_file(tokenizer)
            specification.padding = None
            self.tokenizer = specification.compile()
            options = onnxruntime.SessionOptions()
            options.intra_op_num_threads = 1
            self.session = onnxruntime.InferenceSession(weights, options)

    def respond(self, hold_millis):
        """Embeds a sentence, waits as for an accelerator, and returns the ID of this process."""
        if self.session:
            tokens = self.tokenizer.encode("A model wakes on its first request.")
            inputs = {"input_ids": [tokens.ids], "attention_mask": [tokens.attention_mask], "token_type_ids": [tokens.type_ids]}
            self.session.run(None, inputs)
        time.sleep(hold_millis / 1000)
        return str(os.getpid())
