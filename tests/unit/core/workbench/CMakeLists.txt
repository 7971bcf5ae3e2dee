if(NOT BROKERSCOPE_QT)
  return()
endif()
brokerscope_test(FOLDER unit/core/workbench LINKS core_workbench core_proxy LABELS workbench QT)
# Logs that tests write.
foreach(log metadata_log group_values)
  target_sources(unit_core_workbench PRIVATE ${CMAKE_SOURCE_DIR}/tests/unit/core/internal_topics/${log}.cpp)
endforeach()
