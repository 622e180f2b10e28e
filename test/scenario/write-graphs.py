"""Writes random graphs with networkx, pandas, NumPy and SciPy, and prints the files and their edges as JSON."""

import io
import json
import random
import sys

import networkx as nx
import numpy as np
import pandas as pd
import scipy.io


def written(write, *args, **options) -> str:
    file = io.BytesIO()
    write(*[file if arg is ... else arg for arg in args], **options)
    return file.getvalue().decode()


def files_of(graph: nx.Graph, numbered: bool) -> dict[str, str]:
    edges = nx.to_pandas_edgelist(graph)
    files = {
        "adjlist": written(nx.write_adjlist, graph, ...),
        "adjlist without comments": "\n".join(nx.generate_adjlist(graph)),
        "multiline adjlist": written(nx.write_multiline_adjlist, graph, ...),
        "gml": written(nx.write_gml, graph, ...),
        "graphml": written(nx.write_graphml, graph, ...),
        "dot": nx.nx_pydot.to_pydot(graph).to_string(),
        "node-link": json.dumps(nx.node_link_data(graph)),
        "adjacency json": json.dumps(nx.adjacency_data(graph)),
        "dict of lists": json.dumps(nx.to_dict_of_lists(graph)),
        "dict of dicts": json.dumps(nx.to_dict_of_dicts(graph)),
        "pandas matrix": nx.to_pandas_adjacency(graph).to_csv(),
        "pandas matrix without index": nx.to_pandas_adjacency(graph).to_csv(index=False),
    }
    if numbered:
        matrix = nx.to_numpy_array(graph, sorted(graph))
        files["numpy matrix"] = written(np.savetxt, ..., matrix)
        files["dense mtx"] = written(scipy.io.mmwrite, ..., matrix)
        files["sparse mtx"] = written(scipy.io.mmwrite, ..., nx.to_scipy_sparse_array(graph, sorted(graph)))
    if nx.number_of_isolates(graph) == 0:
        files["edgelist"] = written(nx.write_edgelist, graph, ...)
        files["edgelist with commas"] = written(nx.write_edgelist, graph, ..., delimiter=",")
        files["bare edgelist"] = written(nx.write_edgelist, graph, ..., data=False)
        files["weighted edgelist"] = written(nx.write_weighted_edgelist, graph, ...)
        files["pandas edges"] = edges.to_csv()
        files["pandas edges u v"] = edges.rename(columns={"source": "u", "target": "v"}).to_csv(sep="\t")
        files["pandas json"] = edges.to_json()
        if 0 not in graph:
            files["pandas unnamed columns"] = pd.DataFrame(list(graph.edges())).to_csv(index=False)
        if numbered:
            files["numpy edges"] = written(np.savetxt, ..., np.array(list(graph.edges())))
    return files


def case(seed: int) -> dict:
    rng = random.Random(seed)
    size = rng.randint(5, 24)
    shape = rng.choice([
        nx.gnm_random_graph(size, rng.randint(size - 2, 2 * size), seed),
        nx.barabasi_albert_graph(size, rng.randint(1, 3), seed),
        nx.watts_strogatz_graph(size, 2, 0.2, seed),
    ])
    names = [[node, node + 1, f"host{node}x"][seed % 3] for node in shape]
    graph = rng.choice([nx.Graph, nx.Graph, nx.DiGraph, nx.MultiGraph])()
    graph.add_nodes_from(rng.sample(names, size))
    for a, b in shape.edges:
        graph.add_edge(names[a], names[b], **({"weight": rng.randint(1, 4), "delay": 0.5} if seed % 2 else {}))
    return {"seed": seed, "size": size, "edges": list(shape.edges), "files": files_of(graph, seed % 3 < 2)}


karate = nx.karate_club_graph()
grid = nx.grid_2d_graph(3, 4)
json.dump({
    "cases": [case(seed) for seed in range(int(sys.argv[1]))],
    "grids": [json.dumps(nx.node_link_data(grid))] + [
        written(write, grid, ...)
        for write in (nx.write_edgelist, nx.write_adjlist, nx.write_multiline_adjlist, nx.write_graphml)
    ],
    "others": {
        "GEXF": written(nx.write_gexf, karate, ...),
        "Pajek": written(nx.write_pajek, karate, ...),
        "graph6": written(nx.write_graph6, karate, ...),
        "sparse6": written(nx.write_sparse6, karate, ...),
        "Cytoscape": json.dumps(nx.cytoscape_data(karate)),
    },
}, sys.stdout)
