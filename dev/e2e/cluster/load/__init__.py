"""Administration under load on packaged nodes. `trial` runs it, and `operations` lists what is done."""
