brokerscope_test(FOLDER unit/core/investigation LINKS core_text)
# Logs that tests write.
target_sources(unit_core_investigation PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/metadata_log.cpp
                                               ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/group_values.cpp)
