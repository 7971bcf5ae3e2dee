if(NOT BROKERSCOPE_QT)
  return()
endif()
brokerscope_test(FOLDER unit/core/proxy LINKS core_proxy)
