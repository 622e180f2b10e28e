// Generated from proto/ by scripts/generate-proto.mjs. Do not edit.

export const descriptor = {
  "nested": {
    "cockroach": {
      "nested": {
        "distsqlrun": {
          "nested": {
            "DistSQLVersionGossipInfo": {
              "edition": "proto2",
              "fields": {
                "version": {
                  "type": "uint32",
                  "id": 1
                },
                "min_accepted_version": {
                  "type": "uint32",
                  "id": 2
                }
              }
            },
            "DistSQLDrainingInfo": {
              "edition": "proto2",
              "fields": {
                "draining": {
                  "type": "bool",
                  "id": 1
                }
              }
            }
          }
        },
        "gossip": {
          "nested": {
            "BootstrapInfo": {
              "fields": {
                "addresses": {
                  "rule": "repeated",
                  "type": "util.UnresolvedAddr",
                  "id": 1
                },
                "timestamp": {
                  "type": "util.hlc.Timestamp",
                  "id": 2
                }
              }
            },
            "Request": {
              "fields": {
                "node_id": {
                  "type": "int32",
                  "id": 1
                },
                "addr": {
                  "type": "util.UnresolvedAddr",
                  "id": 2
                },
                "high_water_stamps": {
                  "keyType": "int32",
                  "type": "int64",
                  "id": 3
                },
                "delta": {
                  "keyType": "string",
                  "type": "Info",
                  "id": 4
                },
                "cluster_id": {
                  "type": "bytes",
                  "id": 5
                }
              }
            },
            "Response": {
              "fields": {
                "node_id": {
                  "type": "int32",
                  "id": 1
                },
                "addr": {
                  "type": "util.UnresolvedAddr",
                  "id": 2
                },
                "alternate_addr": {
                  "type": "util.UnresolvedAddr",
                  "id": 3
                },
                "alternate_node_id": {
                  "type": "int32",
                  "id": 4
                },
                "delta": {
                  "keyType": "string",
                  "type": "Info",
                  "id": 5
                },
                "high_water_stamps": {
                  "keyType": "int32",
                  "type": "int64",
                  "id": 6
                }
              }
            },
            "InfoStatus": {
              "fields": {
                "infos": {
                  "keyType": "string",
                  "type": "Info",
                  "id": 1
                }
              },
              "reserved": [
                [
                  2,
                  4
                ]
              ]
            },
            "Info": {
              "fields": {
                "value": {
                  "type": "roachpb.Value",
                  "id": 1
                },
                "orig_stamp": {
                  "type": "int64",
                  "id": 2
                },
                "ttl_stamp": {
                  "type": "int64",
                  "id": 3
                },
                "hops": {
                  "type": "uint32",
                  "id": 4
                },
                "node_id": {
                  "type": "int32",
                  "id": 5
                },
                "peer_id": {
                  "type": "int32",
                  "id": 6
                }
              }
            },
            "Gossip": {
              "methods": {
                "Gossip": {
                  "requestType": "Request",
                  "requestStream": true,
                  "responseType": "Response",
                  "responseStream": true
                }
              }
            }
          }
        },
        "roachpb": {
          "nested": {
            "Value": {
              "edition": "proto2",
              "fields": {
                "raw_bytes": {
                  "type": "bytes",
                  "id": 1
                },
                "timestamp": {
                  "type": "util.hlc.Timestamp",
                  "id": 2
                }
              }
            },
            "Attributes": {
              "edition": "proto2",
              "fields": {
                "attrs": {
                  "rule": "repeated",
                  "type": "string",
                  "id": 1
                }
              }
            },
            "Tier": {
              "edition": "proto2",
              "fields": {
                "key": {
                  "type": "string",
                  "id": 1
                },
                "value": {
                  "type": "string",
                  "id": 2
                }
              }
            },
            "Locality": {
              "edition": "proto2",
              "fields": {
                "tiers": {
                  "rule": "repeated",
                  "type": "Tier",
                  "id": 1
                }
              }
            },
            "LocalityAddress": {
              "edition": "proto2",
              "fields": {
                "address": {
                  "type": "util.UnresolvedAddr",
                  "id": 1
                },
                "locality_tier": {
                  "type": "Tier",
                  "id": 2
                }
              }
            },
            "Version": {
              "edition": "proto2",
              "fields": {
                "major_val": {
                  "type": "int32",
                  "id": 1
                },
                "minor_val": {
                  "type": "int32",
                  "id": 2
                },
                "patch": {
                  "type": "int32",
                  "id": 3
                },
                "unstable": {
                  "type": "int32",
                  "id": 4
                }
              }
            },
            "NodeDescriptor": {
              "edition": "proto2",
              "fields": {
                "node_id": {
                  "type": "int32",
                  "id": 1
                },
                "address": {
                  "type": "util.UnresolvedAddr",
                  "id": 2
                },
                "attrs": {
                  "type": "Attributes",
                  "id": 3
                },
                "locality": {
                  "type": "Locality",
                  "id": 4
                },
                "ServerVersion": {
                  "type": "Version",
                  "id": 5
                },
                "build_tag": {
                  "type": "string",
                  "id": 6
                },
                "started_at": {
                  "type": "int64",
                  "id": 7
                },
                "locality_address": {
                  "rule": "repeated",
                  "type": "LocalityAddress",
                  "id": 8
                },
                "cluster_name": {
                  "type": "string",
                  "id": 9
                },
                "sql_address": {
                  "type": "util.UnresolvedAddr",
                  "id": 10
                },
                "http_address": {
                  "type": "util.UnresolvedAddr",
                  "id": 11
                }
              }
            },
            "Percentiles": {
              "edition": "proto2",
              "fields": {
                "p10": {
                  "type": "double",
                  "id": 1
                },
                "p25": {
                  "type": "double",
                  "id": 2
                },
                "p50": {
                  "type": "double",
                  "id": 3
                },
                "p75": {
                  "type": "double",
                  "id": 4
                },
                "p90": {
                  "type": "double",
                  "id": 5
                },
                "pMax": {
                  "type": "double",
                  "id": 6
                }
              }
            },
            "StoreCapacity": {
              "edition": "proto2",
              "fields": {
                "capacity": {
                  "type": "int64",
                  "id": 1
                },
                "available": {
                  "type": "int64",
                  "id": 2
                },
                "range_count": {
                  "type": "int32",
                  "id": 3
                },
                "lease_count": {
                  "type": "int32",
                  "id": 4
                },
                "writes_per_second": {
                  "type": "double",
                  "id": 5
                },
                "bytes_per_replica": {
                  "type": "Percentiles",
                  "id": 6
                },
                "writes_per_replica": {
                  "type": "Percentiles",
                  "id": 7
                },
                "used": {
                  "type": "int64",
                  "id": 8
                },
                "logical_bytes": {
                  "type": "int64",
                  "id": 9
                },
                "queries_per_second": {
                  "type": "double",
                  "id": 10
                },
                "io_threshold": {
                  "type": "IOThreshold",
                  "id": 13
                },
                "cpu_per_second": {
                  "type": "double",
                  "id": 14
                },
                "io_threshold_max": {
                  "type": "IOThreshold",
                  "id": 15
                },
                "write_bytes_per_second": {
                  "type": "double",
                  "id": 16
                }
              }
            },
            "IOThreshold": {
              "edition": "proto2",
              "fields": {
                "l0_num_sub_levels": {
                  "type": "int64",
                  "id": 1
                },
                "l0_num_sub_levels_threshold": {
                  "type": "int64",
                  "id": 2
                },
                "l0_num_files": {
                  "type": "int64",
                  "id": 3
                },
                "l0_num_files_threshold": {
                  "type": "int64",
                  "id": 4
                }
              }
            },
            "StoreProperties": {
              "edition": "proto2",
              "fields": {
                "encrypted": {
                  "type": "bool",
                  "id": 1
                },
                "read_only": {
                  "type": "bool",
                  "id": 2
                },
                "file_store_properties": {
                  "type": "FileStoreProperties",
                  "id": 3
                },
                "dir": {
                  "type": "string",
                  "id": 4
                },
                "wal_failover_path": {
                  "type": "string",
                  "id": 5
                }
              }
            },
            "FileStoreProperties": {
              "edition": "proto2",
              "fields": {
                "path": {
                  "type": "string",
                  "id": 1
                },
                "fs_type": {
                  "type": "string",
                  "id": 2
                },
                "block_device": {
                  "type": "string",
                  "id": 3
                },
                "mount_point": {
                  "type": "string",
                  "id": 4
                },
                "mount_options": {
                  "type": "string",
                  "id": 5
                }
              }
            },
            "StoreDescriptor": {
              "edition": "proto2",
              "fields": {
                "store_id": {
                  "type": "int32",
                  "id": 1
                },
                "attrs": {
                  "type": "Attributes",
                  "id": 2
                },
                "node": {
                  "type": "NodeDescriptor",
                  "id": 3
                },
                "capacity": {
                  "type": "StoreCapacity",
                  "id": 4
                },
                "properties": {
                  "type": "StoreProperties",
                  "id": 5
                }
              }
            },
            "ReplicaDescriptor": {
              "edition": "proto2",
              "fields": {
                "node_id": {
                  "type": "int32",
                  "id": 1
                },
                "store_id": {
                  "type": "int32",
                  "id": 2
                },
                "replica_id": {
                  "type": "int32",
                  "id": 3
                }
              }
            },
            "RangeDescriptor": {
              "edition": "proto2",
              "fields": {
                "range_id": {
                  "type": "int64",
                  "id": 1
                },
                "start_key": {
                  "type": "bytes",
                  "id": 2
                },
                "end_key": {
                  "type": "bytes",
                  "id": 3
                },
                "replicas": {
                  "rule": "repeated",
                  "type": "ReplicaDescriptor",
                  "id": 4
                },
                "next_replica_id": {
                  "type": "int32",
                  "id": 5
                }
              }
            }
          }
        },
        "util": {
          "nested": {
            "hlc": {
              "nested": {
                "Timestamp": {
                  "edition": "proto2",
                  "fields": {
                    "wall_time": {
                      "type": "int64",
                      "id": 1
                    },
                    "logical": {
                      "type": "int32",
                      "id": 2
                    }
                  }
                },
                "LegacyTimestamp": {
                  "edition": "proto2",
                  "fields": {
                    "wall_time": {
                      "type": "int64",
                      "id": 1
                    },
                    "logical": {
                      "type": "int32",
                      "id": 2
                    }
                  }
                }
              }
            },
            "UnresolvedAddr": {
              "edition": "proto2",
              "fields": {
                "network_field": {
                  "type": "string",
                  "id": 1
                },
                "address_field": {
                  "type": "string",
                  "id": 2
                }
              }
            }
          }
        },
        "rpc": {
          "nested": {
            "RemoteOffset": {
              "edition": "proto2",
              "fields": {
                "offset": {
                  "type": "int64",
                  "id": 1
                },
                "uncertainty": {
                  "type": "int64",
                  "id": 2
                },
                "measured_at": {
                  "type": "int64",
                  "id": 3
                }
              }
            },
            "PingRequest": {
              "edition": "proto2",
              "fields": {
                "ping": {
                  "type": "string",
                  "id": 1
                },
                "offset": {
                  "type": "RemoteOffset",
                  "id": 2
                },
                "addr": {
                  "type": "string",
                  "id": 3
                },
                "max_offset_nanos": {
                  "type": "int64",
                  "id": 4
                },
                "cluster_id": {
                  "type": "bytes",
                  "id": 5
                },
                "server_version": {
                  "type": "roachpb.Version",
                  "id": 6
                },
                "target_node_id": {
                  "type": "int32",
                  "id": 7
                }
              }
            },
            "PingResponse": {
              "edition": "proto2",
              "fields": {
                "pong": {
                  "type": "string",
                  "id": 1
                },
                "server_time": {
                  "type": "int64",
                  "id": 2
                },
                "server_version": {
                  "type": "roachpb.Version",
                  "id": 3
                },
                "disable_cluster_name_verification": {
                  "type": "bool",
                  "id": 5
                }
              }
            },
            "Heartbeat": {
              "edition": "proto2",
              "methods": {
                "Ping": {
                  "requestType": "PingRequest",
                  "responseType": "PingResponse"
                }
              }
            }
          }
        },
        "server": {
          "nested": {
            "HealthAlert": {
              "fields": {
                "store_id": {
                  "type": "int32",
                  "id": 1
                },
                "category": {
                  "type": "Category",
                  "id": 2
                },
                "description": {
                  "type": "string",
                  "id": 3
                },
                "value": {
                  "type": "double",
                  "id": 4
                }
              },
              "nested": {
                "Category": {
                  "values": {
                    "METRICS": 0,
                    "NETWORK": 1
                  }
                }
              }
            },
            "HealthCheckResult": {
              "fields": {
                "alerts": {
                  "rule": "repeated",
                  "type": "HealthAlert",
                  "id": 1
                }
              }
            }
          }
        },
        "storage": {
          "nested": {
            "Liveness": {
              "fields": {
                "node_id": {
                  "type": "int32",
                  "id": 1
                },
                "epoch": {
                  "type": "int64",
                  "id": 2
                },
                "expiration": {
                  "type": "util.hlc.LegacyTimestamp",
                  "id": 3
                },
                "draining": {
                  "type": "bool",
                  "id": 4
                },
                "decommissioning": {
                  "type": "bool",
                  "id": 5
                }
              }
            }
          }
        }
      }
    }
  }
};
