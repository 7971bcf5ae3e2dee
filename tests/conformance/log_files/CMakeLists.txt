brokerscope_test(FOLDER conformance/log_files LINKS core_storage nlohmann_json::nlohmann_json LABELS conformance)
target_compile_definitions(conformance_log_files PRIVATE LOG_FILES="${CMAKE_CURRENT_SOURCE_DIR}/log_files.jsonl.zst")
