"""Names for type comments. The bundler leaves them out."""

from typing import Any, Callable, Dict, List, Optional, Tuple

Json = Dict[str, Any]

# Returns a text without the secrets in it.
Hide = Callable[[str], str]

# The description of a change to a Mesos cluster, and the function that makes it.
Change = Tuple[str, Callable[[], Any]]

# The lines that describe a request to Metronome, and its method, path, and body.
JobRequest = Tuple[List[str], str, str, Optional[Json]]
