# Phrases that usually signal an unclear sentence. Replacing only the phrase rarely helps, so reread
# the whole paragraph.
extends: existence
message: "Reread this paragraph: '%s' often signals an unclear sentence."
level: warning
ignorecase: true
tokens:
  - 'go(?:es)? on'
  - 'also (?:when|while|where|if|after)'
  - 'but for'
  - 'meanwhile'
  - 'anew'
  - 'for ever'
  - 'all the same'
  - 'in force'
  - '(?:is|are|was) away'
  - 'comes? again'
  - 'side by side'
  - 'beside'
  - 'a text'
  - 'texts'
  - 'forg[eo]t(?:s|ten)?'
  - 'somebody'
  - 'anybody'
  - 'nobody'
  - 'whoever'
  - '(?:that|those) of'
  - 'ha(?:s|ve) got'
  - 'logs? in by'
  - 'from which on'
  - 'the own'
  - 'tells? (?:whether|why|how|what|which|of|since)'
  - 'the same (?:of|for|by)'
