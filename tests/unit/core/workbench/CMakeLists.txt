if(NOT BROKERSCOPE_QT)
  return()
endif()
brokerscope_test(FOLDER unit/core/workbench LINKS core_workbench core_proxy LABELS workbench QT)
# Logs that tests write.
target_sources(unit_core_workbench PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/metadata_log.cpp
                                           ${CMAKE_SOURCE_DIR}/tests/unit/core/storage/consumer_offsets/group_values.cpp)
