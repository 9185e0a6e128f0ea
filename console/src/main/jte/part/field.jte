@import dev.trimtab.console.action.Field
@param Field field
@param String value
!{String hint = field.hint().isEmpty() ? null : field.name() + "-hint";}
!{boolean required = field.need() == Field.Need.REQUIRED;}
@if(field.type() == Field.Type.CHECKBOX)
  <label class="check"><input type="checkbox" id="${field.name()}" name="${field.name()}" checked="${value.equals(Field.CHECKED)}" aria-describedby="${hint}"> ${field.label()}</label>
@else
  <label for="${field.name()}">${field.label()}</label>
@endif
@if(hint != null)<p id="${hint}" class="hint">${field.hint()}</p>@endif
@if(field.type() == Field.Type.CHOICE)
  <select id="${field.name()}" name="${field.name()}" required>
    @if(value.isEmpty())<option value="">Choose…</option>@endif
    @for(var option : field.options())<option value="${option.value()}" selected="${option.value().equals(value)}">${option.label()}</option>@endfor
  </select>
@elseif(field.type() != Field.Type.CHECKBOX)
  !{boolean prose = field.type() == Field.Type.SENTENCE;}
  <input id="${field.name()}" name="${field.name()}" value="${value}" required="${required}" aria-describedby="${hint}" autocomplete="off"
         type="${field.type() == Field.Type.DATE ? "date" : "text"}" inputmode="${field.type() == Field.Type.NUMBER ? "decimal" : null}"
         autocapitalize="${prose ? null : "none"}" spellcheck="${prose ? null : "false"}" maxlength="1000">
@endif
