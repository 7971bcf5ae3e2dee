brokerscope_test(FOLDER conformance/topic_states LINKS core_storage nlohmann_json::nlohmann_json LABELS conformance)
target_compile_definitions(conformance_topic_states PRIVATE TOPIC_STATES="${CMAKE_CURRENT_SOURCE_DIR}/topic_states.jsonl.zst")
