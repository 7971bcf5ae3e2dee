brokerscope_test(FOLDER unit/core/text LINKS core_text)
# Rebalances as brokers were seen to do them.
target_sources(unit_core_text PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/groups/sources/known_rebalances.cpp)
