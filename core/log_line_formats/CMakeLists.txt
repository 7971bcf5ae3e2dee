brokerscope_library(FOLDER core/log_line_formats LINKS core_exchange core_notation PRIVATE_LINKS core_security nlohmann_json::nlohmann_json)

# Released names of this target (docs/development/compatibility.md).
foreach(name core_log_text core_protocol_logs)
  add_library(${name} INTERFACE)
  target_link_libraries(${name} INTERFACE core_log_line_formats)
  set_property(GLOBAL APPEND PROPERTY brokerscope_core_former_names ${name})
endforeach()
